import { describe, expect, it } from 'vitest';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { findShipped } from '../../../src/document/links/exampleLink.ts';
import type { Value } from '../../../src/engine/contract/params.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import { applySettings } from '../../../src/document/presentation.ts';
import { reviseDocument } from '../../../src/document/revise.ts';
import { isBetter } from '../../../src/findings/judge.ts';
import { listCandidates } from '../../../src/findings/why/candidates.ts';
import { listPriceMetrics, wordPrice } from '../../../src/findings/why/price.ts';
import { findRemedies } from '../../../src/findings/why/remedies.ts';
import { setUpTrials } from '../../../src/findings/why/scenarioTrials.ts';
import type { Trial, TrialRunner, TrialSetup } from '../../../src/findings/why/trials.ts';
import { catalog } from '../../../src/node/generate/demos.ts';
import { runnerFor } from '../../../src/node/generate/headlines.ts';
import { meanOfTrial } from './open.ts';

type Settings = Record<string, Value>;

function changeExample(id: string, set: Settings, fields: Partial<Scenario> = {}): PlaygroundDocument {
  const document = findShipped(`playground?example=${id}`)!;
  return reviseDocument(catalog, document, { ...applySettings(document.scenario, { set }), ...fields });
}

async function prepare(document: PlaygroundDocument): Promise<{ runner: TrialRunner; setup: TrialSetup }> {
  const { service, setUp, measure } = runnerFor(document);
  const runner: TrialRunner = { service, measure: async (study) => (await measure([study], 'curve'))[0] };
  return { runner, setup: setUpTrials(await setUp(document))! };
}

function labelsOf(setup: TrialSetup): string[] {
  const { shown, further } = listCandidates(setup);
  return [...shown, ...further].flat().map(({ label }) => label);
}

async function listLabels(...args: Parameters<typeof changeExample>): Promise<string[]> {
  const { setup } = await prepare(changeExample(...args));
  return labelsOf(setup);
}

describe('an offered remedy', () => {
  it.each<[string, Settings]>([
    ['erasure-coding', { 'network.loss': 0.4 }],
    ['small-world-gossip', { 'network.loss': 0.3 }],
  ])('helps on other seeds: %s with %j', async (id, set) => {
    const { runner, setup } = await prepare(changeExample(id, set));
    const offered = (await findRemedies(runner, setup))?.offered ?? [];
    expect(offered.length).toBeGreaterThan(0);
    const fresh = await prepare(changeExample(id, set, { seed: 5001 }));
    const rerun = async (scenario: Scenario): Promise<number[]> =>
      (await fresh.setup.run(fresh.runner, scenario, { seeds: 24 }))!.outcomes.map((one) => one ?? NaN);
    const now = await rerun(setup.present);
    for (const { label, scenario } of offered)
      expect(isBetter({ outcomes: await rerun(scenario) }, { outcomes: now }, setup.rules), label).toBe(true);
  });

  it.each([
    ['less than five points', { before: 50, now: 50, remedy: 54 }, 0],
    ['less than a tenth of the harm', { before: 95, now: 15, remedy: 22 }, 0],
    ['enough', { before: 95, now: 15, remedy: 24 }, 2],
  ])('is one of at most two, and none if it gains %s', async (_, { before, now, remedy }, count) => {
    const { runner, setup } = await prepare(changeExample('erasure-coding', { 'network.loss': 0.4 }));
    const results = new Map([
      [setup.start, before],
      [setup.present, now],
    ]);
    const run = async (_runner: TrialRunner, scenario: Scenario): Promise<Trial> => ({
      outcomes: Array.from(
        { length: setup.seeds },
        (_one, seed) => (results.get(scenario) ?? remedy) + seed / 100,
      ),
      means: {},
    });
    expect((await findRemedies(runner, { ...setup, run }))?.offered).toHaveLength(count);
  });
});

it('does not offer load shedding whose runs use up their events at once', async () => {
  const { runner, setup } = await prepare(changeExample('how-far', { agents: 24 }));
  const { tried, offered } = (await findRemedies(runner, { ...setup, seeds: 2 }, { portions: Infinity }))!;
  const candidates = labelsOf(setup);
  expect(candidates).toContain('Load shedding');
  expect(tried).toBeLessThan(candidates.length);
  expect(offered.map(({ label }) => label)).not.toContain('Load shedding');
});

it('offers compression to agents that share with everyone', async () => {
  const { runner, setup } = await prepare(changeExample('hidden-picture', { 'topology.links': 'all' }));
  const { offered } = (await findRemedies(runner, { ...setup, seeds: 2 }))!;
  expect(offered[0].label).toMatch(/^Compression/);
  expect(meanOfTrial(offered[0].trial)).toBeGreaterThan(80);
});

describe('the candidates', () => {
  it('join the remedies of all active obstacles', async () => {
    const labels = await listLabels('hidden-picture', { 'faults.1.enabled': true, 'faults.3.enabled': true });
    expect(labels[0]).toBe('Drop outliers + Reconnect');
  });

  it('undo no change', async () => {
    const labels = await listLabels('gossip', { 'protocol.mode': 'pull' });
    expect(labels.filter((label) => label.startsWith('Mode'))).toEqual(['Mode: Push-pull']);
    expect(await listLabels('hidden-picture', { 'topology.links': 'all' })).not.toContain('Neighbours');
  });

  it('include a compared design only if it is a real alternative', async () => {
    expect(await listLabels('hot-service', {})).toContain('Monolith');
    expect(await listLabels('larger-world', {})).not.toContain('4 × 4 grid');
    expect(await listLabels('how-far', {})).not.toContain('Nothing shared');
  });

  it('include no vote for a team that votes, and none that needs the right answers', async () => {
    expect(await listLabels('majority-vote', {})).not.toContain('Majority voting');
    expect((await listLabels('trust', {})).join()).not.toContain('Aggregation');
    const joined = await listLabels('majority-vote', { 'architecture.voting': 'concatenate' });
    expect(joined).toContain('Majority voting');
    expect(joined).not.toContain('Aggregation: Weighted vote');
  });

  it('include a mitigation of bit errors only if there are any', async () => {
    expect(await listLabels('gossip', {})).not.toContain('Checksums');
    expect(await listLabels('gossip', {}, { faults: [{ id: 'garbled' }] })).toContain('Checksums');
  });

  it.each([
    [8, ['10 machines', '12 machines']],
    [4, ['6 machines']],
    [16, []],
  ])('add up to two stops to %d machines', async (agents, expected) => {
    const labels = await listLabels('hot-service', { agents });
    expect(labels.filter((label) => label.endsWith('machines'))).toEqual(expected);
  });
});

describe('the price', () => {
  const spend = (means: Trial['means'], outcomes: Trial['outcomes'] = [1]): Trial => ({ outcomes, means });

  it.each([
    [{ 'world.sent': 143, 'protocol.rounds': 10 }, '43% more messages per round'],
    [{ 'world.sent': 50, 'protocol.rounds': 5 }, 'No extra messages'],
    [{ 'world.sent': 250 }, '2.5 times as many messages'],
    [{ 'world.sent': 250, 'environment.tokens': 40 }, '60% fewer tokens'],
  ])('of %j is "%s"', async (means, words) => {
    const setup = { ...(await prepare(changeExample('gossip', {}))).setup, seconds: 30 };
    const now = { 'world.sent': 100, 'protocol.rounds': 10, 'environment.tokens': 100 };
    expect(wordPrice(setup, spend(now), spend(means))).toBe(words);
    expect(wordPrice(setup, spend(now, [null]), spend(means))).toBeUndefined();
  });

  it('of checking notes is the cost of the checks, and not the messages that they save', async () => {
    const rewritten = { agents: 4, 'environment.rewrites': true };
    const { runner, setup } = await prepare(changeExample('shared-notebook', rewritten));
    const metrics = listPriceMetrics(setup, setup.present);
    const checked = applySettings(setup.present, { set: { 'environment.checks': true } });
    const [now, remedy] = await Promise.all(
      [setup.present, checked].map((scenario) => setup.run(runner, scenario, { seeds: 2, metrics })),
    );
    expect(wordPrice(setup, now!, remedy!)).toMatch(/^\d+% more cost$/);
  });

  it('of runs to a goal counts all their messages, since a remedy may change what a round is', async () => {
    const { setup } = await prepare(changeExample('training-stragglers', {}));
    const [now, remedy] = [10, 150].map((rounds) =>
      spend({ 'world.sent': rounds + 90, 'learner.rounds': rounds }),
    );
    expect(wordPrice(setup, now, remedy)).toBe('2.4 times as many messages');
  });
});
