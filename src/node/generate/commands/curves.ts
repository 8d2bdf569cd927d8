/**
 * `npm run generate -- curves [--all] [example…]` computes the missing and stale points and lists that ship with the examples, or with
 * `--all` every one. The id `lessons` stands for the curves of the lessons' steps.
 */
import { parseArgs } from 'node:util';
import { examples } from '../../../content/examples/index.ts';
import { lessonCurves, updateCurves } from '../exampleCurves.ts';
import { updateLists } from '../exampleLists.ts';
import { selectById } from '../select.ts';

const { values: options, positionals: ids } = parseArgs({
  options: { all: { type: 'boolean' } },
  allowPositionals: true,
});

for (const example of selectById('example', [...examples, lessonCurves], ids)) {
  const start = performance.now();
  const count = await updateCurves(example, options.all);
  const lists = 'document' in example ? await updateLists(example, options.all) : 0;
  const seconds = ((performance.now() - start) / 1000).toFixed(1);
  console.log(`${example.id}: ${count} new points and ${lists} new lists in ${seconds} s`);
}
