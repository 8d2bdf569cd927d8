/** What a row must say, or leave unsaid, so that its figure is not misread. */
import { expect, it } from 'vitest';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { listWeaknesses } from '../../../src/document/compareNotes.ts';
import { fitsSystem } from '../../../src/document/fit.ts';
import { withValue } from '../../../src/document/parameters.ts';
import { finderOf } from '../../../src/engine/contract/description.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { tabulateRanking } from '../../../src/findings/compare/table.ts';
import { catalog, findExample, tweak } from '../../app/playground/tweaks.ts';
import { openList, setUpList } from './lists.ts';

const open = (id: string) => findExample(id).document;

async function readRow(document: PlaygroundDocument, path: string, id: string) {
  const { groups } = tabulateRanking(await setUpList(document, path));
  return groups.flatMap(({ rows }) => rows).find(({ option }) => option.id === id)!;
}

it('does not charge independent voters for repeated work, and says so where others pay for it', async () => {
  const card = open('subagent-cost');
  const { rows } = await openList(card, 'architecture');
  expect(rows.Independent.mean! / rows['Single agent'].mean!).toBeCloseTo(card.scenario.agents, 1);
  expect(rows.Independent.remark).toContain('Repeated work is 0');
  const { remark } = await readRow(tweak(card, 'architecture.repeated', 0), 'architecture', 'independent');
  expect(remark).toBeUndefined();
});

it('states how often wrong votes agree, until the user has set that', async () => {
  const card = open('specialists');
  expect((await readRow(card, 'architecture', 'independent')).remark).toContain('agree 30% of the time');
  const { remark } = await readRow(tweak(card, 'architecture.sameError', 0), 'architecture', 'independent');
  expect(remark).toBeUndefined();
});

it.each(['larger-tasks', 'how-many'])(
  'says in %s that Hybrid equals Centralized, but only with tests',
  async (id) => {
    expect((await readRow(open(id), 'architecture', 'hybrid')).remark).toContain('equals Centralized');
    const untested = tweak(open(id), 'architecture.tests', false);
    expect((await readRow(untested, 'architecture', 'hybrid')).remark).toBeUndefined();
  },
);

it('says that anti-entropy has inherited push mode, and blames its digests only there', async () => {
  const { remark, option } = await readRow(open('gossip'), 'protocol', 'anti-entropy');
  expect(remark).toContain('in push mode');
  const blamesDigests = (scenario: Scenario) =>
    listWeaknesses(catalog, { path: 'protocol', scenario }).some(({ clause }) => clause.includes('digests'));
  expect(blamesDigests(option.scenario)).toBe(true);
  expect(blamesDigests(withValue(option.scenario, 'protocol.mode', 'push-pull'))).toBe(false);
});

it('does not say that chained HotStuff batches more', async () => {
  expect((await readRow(open('pbft'), 'protocol', 'hotstuff')).remark ?? '').not.toContain('batches');
});

it.each(['healthcare', 'finance', 'manufacturing'])('offers no team for the industry in %s', (id) => {
  const { scenario } = open(id);
  expect(fitsSystem(finderOf(catalog), scenario, 'architecture', 'centralized')).toBe(false);
});
