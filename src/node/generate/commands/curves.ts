/** `npm run curves -- [--changed] [example…]` computes the curves that ship with the examples. */
import { parseArgs } from 'node:util';
import { examples } from '../../../content/examples/index.ts';
import { updateCurves } from '../exampleCurves.ts';
import { selectById } from '../select.ts';

const { values: options, positionals: ids } = parseArgs({
  options: { changed: { type: 'boolean' } },
  allowPositionals: true,
});

for (const example of selectById('example', examples, ids)) {
  const start = performance.now();
  await updateCurves(example, options.changed ?? false);
  console.log(`${example.id}: ${((performance.now() - start) / 1000).toFixed(1)} s`);
}
