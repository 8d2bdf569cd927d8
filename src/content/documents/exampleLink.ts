import type { Example } from '../examples/example.ts';
import { defaultExample, examples } from '../examples/index.ts';
import { splitFragment } from './fragment.ts';

/** The URL fragment of an unchanged example, without the "#". */
export const exampleLink = (id: string): string => `playground?example=${id}`;

/** The example that a Playground link names. The start page and "#playground" name the default one. */
export function findExample(link: string): Example | undefined {
  const { name, query } = splitFragment(link);
  if (name !== '' && name !== 'playground') return undefined;
  const wanted = query?.get('example') ?? defaultExample.id;
  return examples.find(({ id }) => id === wanted);
}
