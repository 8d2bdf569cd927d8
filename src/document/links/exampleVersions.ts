/** Examples change, but links, lessons and students' results that were made with them live on. */
import type { Example } from '../../content/examples/example.ts';
import record from './exampleVersions.json' with { type: 'json' };

export interface ExampleVersion extends Pick<Example, 'question' | 'description' | 'document'> {
  /** Versions that were recorded together share it. */
  edition: number;
}

/**
 * By id, the versions of each example, from the oldest to the present one. `tests/reference/examples.slow.test.ts` adds one
 * when an example's runs change. Result files and stored progress hold hashes of them, so never edit or remove one.
 */
export const exampleVersions = record as unknown as Readonly<
  Partial<Record<string, readonly ExampleVersion[]>>
>;
