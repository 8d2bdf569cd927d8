/** `npm run curves -- [--changed] [example…]` computes the curves that ship with the examples. */
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import type { Study } from '../../src/analysis/studies/study.ts';
import type { Sample } from '../../src/analysis/studies/sweep/sweep.ts';
import { type ShippedCurves, shippedKey } from '../../src/app/playground/scaling/store/shippedCurves.ts';
import { examples } from '../../src/content/examples/index.ts';
import { computeSamples, fileOf, planCurves, probe, readCurves } from './exampleCurves.ts';

const { values: options, positionals: ids } = parseArgs({
  options: { changed: { type: 'boolean' } },
  allowPositionals: true,
});

const unknown = ids.find((id) => !examples.some((example) => example.id === id));
if (unknown !== undefined) {
  console.error(`example: "${unknown}"; expected one of ${examples.map(({ id }) => id).join(', ')}.`);
  process.exit(2);
}

function isCurrent(study: Study, stored: readonly Sample[]): boolean {
  const { now, before } = probe(study, stored);
  return now === before;
}

for (const example of examples.filter(({ id }) => ids.length === 0 || ids.includes(id))) {
  const start = performance.now();
  const stored = options.changed ? readCurves(example).samples : {};
  const { studies, targets } = await planCurves(example);
  // The further values come last and cost most to check, so the earlier study of their design stands for them.
  const isDesignCurrent = new Map<string, boolean>();
  const curves: ShippedCurves = { samples: {}, targets };
  for (const study of studies) {
    const key = shippedKey(study);
    const [design] = Object.keys(study.designs);
    if (!isDesignCurrent.has(design))
      isDesignCurrent.set(design, key in stored && isCurrent(study, stored[key]));
    curves.samples[key] = key in stored && isDesignCurrent.get(design) ? stored[key] : computeSamples(study);
  }
  writeFileSync(fileOf(example), `${JSON.stringify(curves)}\n`);
  console.log(`${example.id}: ${((performance.now() - start) / 1000).toFixed(1)} s`);
}
