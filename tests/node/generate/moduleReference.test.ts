import { expect, it } from 'vitest';
import { describe } from '../../../src/engine/describe.ts';
import { moduleExceptions } from '../../../src/node/generate/moduleExceptions.ts';
import { moduleReference } from '../../../src/node/generate/moduleReference.ts';

it('the module reference matches the catalog (npm run generate rewrites it)', async () => {
  await expect(moduleReference()).toMatchFileSnapshot('../../../public/docs/modules.md');
});

it('every exception belongs to modules that exist', () => {
  const known = describe().flatMap(({ family, parts }) => parts.map(({ id }) => `${family}.${id}`));
  expect(known).toEqual(expect.arrayContaining(moduleExceptions.flatMap(({ modules }) => modules)));
});
