/** A row of Evidence opens in the Playground with the figure that it claims, or with a headline that quotes it. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { documentOfRow, type EvidenceRow, metricName } from '../../../src/extras/evidence/page/store/rows.ts';
import { encodeLink } from '../../../src/document/links/link.ts';
import { loadLink } from '../../../src/document/links/load.ts';
import { readsCurves } from '../../../src/findings/runs/sentence.ts';
import { headlineOf } from '../../../src/node/generate/headlines.ts';
import { catalog } from '../../app/playground/tweaks.ts';
import { readState } from '../../findings/states.ts';
import { sampled } from '../../helpers/sample.ts';

const rows = JSON.parse(readFileSync('public/evidence.json', 'utf8')) as EvidenceRow[];
const open = (row: EvidenceRow) => loadLink(encodeLink(documentOfRow(row, row.ours!.scenario!))).document;

it.each([
  ['RELAY-gemini-3.1-pro', /^At 21 agents, the content intact is 80%\.$/],
  ['MM1-Wq-0.8', /^At 1 \w+, the mean queueing delay is (3\.9|4|4\.0) s\.$/],
])('%s opens with its figure in the headline', { timeout: 60_000 }, async (id, expected) => {
  expect((await headlineOf(open(rows.find((row) => row.id === id)!))).text).toMatch(expected);
});

const withReadout = rows.filter(({ ours }) => ours?.readout);

it.each(sampled(withReadout, ({ id }) => id, 20))(
  'the dot of $id is its figure',
  { timeout: 120_000 },
  async (row) => {
    const { setup, curves } = await readState(open(row));
    const [{ mean }] = curves[0].points;
    // A row may list several figures, or give a percentage as a fraction.
    const candidates = setup.measure.unit === '%' ? [mean, mean / 100] : [mean];
    const errors = [row.ours!.value]
      .flat()
      .flatMap((claimed) => candidates.map((one) => Math.abs(one / Number(claimed) - 1)));
    // A queue's row is a mean of several replicates or a formula, and the page runs one. Others are that very run.
    expect(Math.min(...errors), `${mean}`).toBeLessThan(row.family === 'queue' ? 0.1 : 1e-4);
  },
);

it('no row whose figure is no metric has a curve or a measured headline, which would answer another question', () => {
  const others = rows.filter(({ ours }) => ours?.scenario && !ours.readout && typeof ours.value === 'number');
  expect(others.length).toBeGreaterThan(0);
  for (const row of others) {
    const document = documentOfRow(row, row.ours!.scenario!);
    expect(readsCurves(catalog, document), row.id).toBe(false);
    expect(document.view.headline?.quote, row.id).toContain(metricName(row));
  }
});

it('a row without a single figure leaves the scenario its ordinary headline', () => {
  const document = open(rows.find(({ id }) => id === 'ARCHPUB-decentralized')!);
  expect(document.view.headline).toBeUndefined();
  expect(readsCurves(catalog, document)).toBe(true);
});

it('the link of a row with a figure that is no metric quotes it', () => {
  const { view } = open(rows.find(({ id }) => id === 'RAFT-msgs-n5')!);
  expect(view.headline?.quote).toMatch(
    /^Evidence has 8 for “AppendEntries \+ replies per committed entry”\./,
  );
});
