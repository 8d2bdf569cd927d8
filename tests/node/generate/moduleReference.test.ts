import { expect, it } from 'vitest';
import { moduleReference } from '../../../src/node/generate/moduleReference.ts';

it('the module reference matches the catalog (npm run generate rewrites it)', async () => {
  await expect(moduleReference()).toMatchFileSnapshot('../../../public/docs/modules.md');
});
