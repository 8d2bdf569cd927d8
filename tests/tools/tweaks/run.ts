/**
 * `npm run hunt -- tweaks`: checks the Scaling tab of every example, as it opens, after Try and with each main control moved.
 * `-- --seed 7` draws other values, `--count 40` takes a sample, and `--print` shows the sentences.
 * Names such as `raft` or `"raft network.loss=0.2"` replace the drawn ones.
 */
import { parseArgs } from 'node:util';
import { findObjections } from './claims.ts';
import { openScalingTab, readSentences } from './scalingTab.ts';
import { drawTweaks, tweakNamed } from './tweaks.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: '1' },
    count: { type: 'string', default: 'Infinity' },
    print: { type: 'boolean', default: false },
  },
});
for (const option of ['seed', 'count'] as const)
  if (!(Number(values[option]) >= 1))
    throw new RangeError(`--${option}: "${values[option]}"; expected a number of at least 1`);

const names = positionals.length > 0 ? positionals : drawTweaks(Number(values.seed), Number(values.count));
let failed = 0;
for (const name of names) {
  const tab = await openScalingTab(tweakNamed(name));
  const objections = tab ? await findObjections(tab) : [];
  if (objections.length > 0) failed++;
  console.log(`${objections.length > 0 ? 'FAIL' : 'ok  '} ${name}`);
  if (values.print) console.log(`     ${tab ? readSentences(tab, tab.curves[0]) : 'No curve.'}`);
  for (const objection of objections) console.log(`     ${objection}`);
}
console.log(`${names.length - failed} of ${names.length} tabs hold.`);
process.exitCode = failed > 0 ? 1 : 0;
