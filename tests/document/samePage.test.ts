import { describe, expect, it } from 'vitest';
import { planChoice, restartOnPage } from '../../src/app/playground/controls/store/moduleChoice.ts';
import { findRestored } from '../../src/app/playground/frame/store/restore.ts';
import { reviseForRestart } from '../../src/app/playground/store/revision.ts';
import type { PlaygroundState } from '../../src/app/playground/store/state.ts';
import { runsOf } from '../../src/document/designs.ts';
import { runLabels } from '../../src/document/lineup.ts';
import { exampleOf } from '../../src/document/links/exampleLink.ts';
import { loadLink, loadText } from '../../src/document/links/load.ts';
import { encodeFile } from '../../src/document/links/savedFile.ts';
import { withValue } from '../../src/document/parameters.ts';
import { headingOf } from '../../src/document/presentation.ts';
import { switchesOf } from '../../src/document/switches.ts';
import type { Scenario, SingleFamily } from '../../src/engine/contract/scenario.ts';
import { openWorld } from '../../src/engine/open.ts';
import { chooseModule, moduleOf } from '../../src/worker/playground/chooseModule.ts';
import { editor } from '../../src/worker/playground/editor.ts';
import { scenarioService } from '../../src/worker/studies/scenarioService.ts';
import { catalog, stateOf } from '../helpers/demos.ts';

const service = { ...scenarioService, ...editor };

const open = (example: string) => stateOf(loadLink(example).document);

const restart = (state: PlaygroundState, scenario: Scenario): PlaygroundState => ({
  ...state,
  document: reviseForRestart(state, scenario, restartOnPage(state, scenario)).document,
});

const choose = (state: PlaygroundState, family: SingleFamily, id: string) =>
  restart(state, chooseModule(state.document.scenario, family, id, 30));

const switches = ({ document }: PlaygroundState) => switchesOf(document.display).map(({ label }) => label);

it('another learner keeps the heading, stops, row and the switches that it has, but not the example’s answer', () => {
  const start = open('hidden-picture');
  const state = choose(start, 'learner', 'gossip-learning');
  const { question, description } = headingOf(catalog, start.document);
  const { sliderStops, rows, labels } = start.document.display ?? {};
  expect(headingOf(catalog, state.document)).toMatchObject({ question, description });
  expect(state.document.display).toMatchObject({ sliderStops, rows, labels });
  expect(switches(state)).toContain('Liars');
  expect(switches(state)).not.toContain('Don’t wait');
  expect(exampleOf(state.document)).toBeUndefined();
  expect(findRestored(state)?.example).toBe('hidden-picture');

  const back = choose(choose(state, 'topology', 'ring'), 'learner', 'decentralized-sgd');
  expect(exampleOf(back.document)?.id).toBe('hidden-picture');
  expect(switches(back)).toEqual(switches(start));
});

it('the example returns with its learner after a reload too', () => {
  const start = open('hidden-picture');
  const saved = encodeFile(choose(start, 'learner', 'gossip-learning').document);
  const reloaded = stateOf(loadText(saved, 'saved.json').document);
  expect(exampleOf(choose(reloaded, 'topology', 'ring').document)).toBeUndefined();
  const back = choose(reloaded, 'learner', 'decentralized-sgd');
  expect(exampleOf(back.document)?.id).toBe('hidden-picture');
  expect(switches(back)).toEqual(switches(start));
});

describe('an example’s own module', () => {
  const start = open('hidden-picture');
  const { learner } = start.document.scenario;
  async function chooseLearner(state: PlaygroundState, id: string) {
    const plan = await planChoice({ ...state, horizon: 1 }, 'learner', id, service);
    return { ...restart(state, plan.scenario), notice: plan.report?.lines.join(' ') };
  }

  it('returns with its values, without those that another module needed', async () => {
    const away = await chooseLearner(start, 'gossip-learning');
    expect(away.document.scenario.learner?.periodSeconds).toBe(8);
    const back = await chooseLearner(away, 'decentralized-sgd');
    expect(back.document.scenario.learner).toEqual(learner);
    expect(back.notice).toContain('Round duration');
  });

  it('takes over a value that the user has set meanwhile', async () => {
    const away = await chooseLearner(start, 'gossip-learning');
    const tuned = restart(away, withValue(away.document.scenario, 'learner.periodSeconds', 9));
    const back = await chooseLearner(tuned, 'decentralized-sgd');
    expect(back.document.scenario.learner).toEqual({ ...learner, periodSeconds: 9 });
  });

  it('takes over the user’s value where that is the module’s default', () => {
    const example = open('raft-figure-8').document.scenario;
    const { default: usual } = moduleOf('protocol', 'raft').params.electionTimeoutMin;
    const away = withValue(chooseModule(example, 'protocol', 'multi-paxos', 1), 'protocol.timeoutMin', usual);
    const back = chooseModule(away, 'protocol', 'raft', 1, false, example);
    expect(back.protocol).toEqual({ ...example.protocol, electionTimeoutMin: usual });
  });
});

it('Restore leads to the example after a reload with another learner', () => {
  const saved = encodeFile(choose(open('hidden-picture'), 'learner', 'gossip-learning').document);
  const reloaded = stateOf(loadText(saved, 'saved.json').document);
  expect(findRestored(reloaded)).toEqual(open('hidden-picture').document);
});

it('another task keeps the switches and stops under a heading of its own', () => {
  const state = choose(open('hidden-picture'), 'environment', 'quadratics');
  expect(headingOf(catalog, state.document).title).not.toContain('picture');
  expect(switches(state)).toContain('Liars');
  expect(state.document.display?.sliderStops?.agents).toContain(48);
  expect(state.document.display?.tally).toBeUndefined();
});

it('a switch moves with its fault when an earlier one is removed', () => {
  const start = open('hidden-picture');
  const { scenario } = start.document;
  const { display } = restart(start, { ...scenario, faults: scenario.faults?.slice(1) }).document;
  expect(display?.obstacles?.[0]).toMatchObject({
    label: 'Liars',
    path: 'faults.0.enabled',
    amount: { path: 'faults.0.liars' },
  });
});

it('no heading describes or names a module that has gone', () => {
  const { question, description } = headingOf(catalog, choose(open('raft'), 'protocol', 'pbft').document);
  expect(question).toBe('How do agents agree on a leader?');
  expect(description).not.toContain('heartbeat');
  expect(headingOf(catalog, choose(open('paxos-duel'), 'protocol', 'raft').document).title).toMatch(/^Raft/);
});

it('compared designs move to another task together, and stay side by side', () => {
  const start = open('shared-q-learning');
  const { document } = choose(start, 'environment', 'corridor');
  expect(document.pinned.map(({ scenario }) => scenario)).toEqual([
    { ...start.document.pinned[0].scenario, environment: document.scenario.environment },
  ]);
  expect(document.view.main).toBe('compare');
  expect(runLabels(catalog, document)).toEqual(['Sharing', 'No sharing']);
});

it('a design that differs only in the old task does not move to another', () => {
  const start = open('fedavg');
  expect(start.document.pinned).toHaveLength(1);
  expect(choose(start, 'environment', 'quadratics').document.pinned).toEqual([]);
});

it.each(['team-designs', 'debate-or-vote'])('a custom graph leaves each design of %s its size', (example) => {
  const sizes = ({ document }: PlaygroundState) =>
    runsOf(document).map(({ scenario }) => openWorld(scenario).n);
  const start = open(example);
  const drawn = choose(start, 'topology', 'given');
  expect(sizes(drawn)).toEqual(sizes(start));
  const { document } = choose(drawn, 'topology', 'ring');
  for (const { scenario } of document.pinned) expect(scenario.topology.id).toBe('ring');
});
