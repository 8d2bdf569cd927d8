/** One choice away from an example, the headline is true and plain, or says why there is no result. */
import { describe, expect, it } from 'vitest';
import { listParameterOptions } from '../../src/app/playground/scaling/parameterMenu.ts';
import type { PlaygroundDocument } from '../../src/content/schema/document.ts';
import { withLaw } from '../../src/findings/curves/reading.ts';
import { markUnfinished } from '../../src/findings/curves/unfinished.ts';
import { findWayOn } from '../../src/findings/curves/wayOn.ts';
import { listInertMetrics, listMetricTrials } from '../../src/findings/points/inertMetrics.ts';
import { withShownValues } from '../../src/findings/points/setup.ts';
import { describeAgreement } from '../../src/analysis/studies/scaling/formula.ts';
import { scaling } from '../../src/teaching/lessons/library/scaling.ts';
import { runnerFor } from '../../src/node/generate/headlines.ts';
import { findExample, tweak } from '../app/playground/tweaks.ts';
import { plotting, readState, setUp, withFault, withScaling } from './states.ts';

const textOf = async (document: PlaygroundDocument, values?: number[]) =>
  (await readState(document, values)).text;

describe('a fault', () => {
  it('leaves the example’s cause if it is harmless', async () => {
    expect(await textOf(withFault('raft', 'duplication'))).toMatch(
      /, because random timeouts give one candidate a head start\.$/,
    );
  });

  it('is named with the present result if it matters', async () => {
    const partitioned = withFault('hot-service', 'partition', { betweenSeconds: 10, lastsSeconds: 6 });
    expect(await textOf(partitioned, [8, 16])).toMatch(
      /^At 8 machines and with “Network partition” added, the share of requests missed is (29|30)%/,
    );
  });

  it('gives no mean and no winner where only some runs finish', async () => {
    const { setup, curves, text } = await readState(
      withFault('talk', 'crash', { betweenSeconds: 2, lastsSeconds: 0.8 }),
    );
    const [hub] = curves;
    const partly = hub.samples.filter(({ outcomes }) => outcomes.includes(null) && outcomes.some(Boolean));
    expect(partly.length).toBeGreaterThan(1);
    expect(hub.points.filter(({ n }) => partly.some(({ at }) => at === n))).toEqual([]);
    expect(markUnfinished(setup, curves)).toMatchObject([{ kind: 'unfinished' }]);
    expect(text).toContain('“Crashes” added, the update does not reach every agent in some runs for Hub');
    expect(text).not.toContain('beats');
  });

  it('is said to hit nobody where its share rounds to no agent', async () => {
    expect(
      await textOf(withFault('raft', 'byzantine', { liars: 0.1, behaviour: 'silent', who: 'first' })),
    ).toMatch(/ With 3 agents, the fault’s share is too small to hit anyone\.$/);
  });

  it('gets 12 seeds on an example that needs only 2 without it, unless the visitor has chosen a number', async () => {
    const hanging = withFault('subagent-cost', 'hang');
    const documents = [findExample('subagent-cost').document, hanging, withScaling(hanging, { seeds: 6 })];
    const setups = await Promise.all(documents.map(setUp));
    expect(setups.map(({ sampling }) => sampling.seeds)).toEqual([2, 12, 6]);
  });

  it('leaves a stored number of seeds alone, and gives the example its few back with its axis', async () => {
    const { document } = findExample('subagent-cost');
    const hanging = withFault('subagent-cost', 'hang');
    const stored = { ...hanging, view: document.view };
    const back = withScaling(withScaling(document, { against: 'network.loss' }), { against: 'agents' });
    const setups = await Promise.all([stored, tweak(stored, 'agents', 2), back].map(setUp));
    expect(setups.map(({ sampling }) => sampling.seeds)).toEqual([2, 2, 2]);
  });
});

describe('an axis', () => {
  it('has gossip’s coverage against packet loss', async () => {
    const chosen = { measure: 'coverage', against: 'network.loss', seeds: 2 };
    const { curves } = await readState(plotting('gossip', chosen), [0, 0.5, 0.9]);
    const [gossip, broadcast] = curves.map(({ points }) => points.map(({ mean }) => mean));
    expect(gossip).toEqual([100, 100, 100]);
    expect(broadcast.map((mean) => 10 * Math.round(mean / 10))).toEqual([100, 50, 10]);
  });

  it('is said not to affect the measure if all its points are equal', async () => {
    expect(await textOf(plotting('votes-level-off', { against: 'environment.price' }))).toMatch(
      /^Here, “Price per attempt” does not affect the task success, which stays at \d+%\.$/,
    );
  });

  it('is offered early if it is a declared influence, and last if it cannot act', async () => {
    const listOthers = async (id: string) =>
      listParameterOptions(await setUp(findExample(id).document)).others.map(({ value }) => value);
    const ofGossip = await listOthers('gossip');
    expect(ofGossip.slice(0, 3)).toEqual(expect.arrayContaining(['protocol.fanout', 'network.loss']));
    expect(ofGossip.at(-1)).toBe('environment.limit');
    expect((await listOthers('votes-level-off')).at(-1)).toMatch(/^network\./);
  });

  it('is quoted if its label is no noun, and otherwise named by its noun alone', async () => {
    expect(
      await textOf(plotting('more-failures', { against: 'faults.0.betweenSeconds' }), [15, 60, 120]),
    ).toMatch(
      /^“Majority needed” beats “All needed” when “Each agent crashes every” is between 15\ss and 120\ss, by .*\. Increasing “Each agent crashes every” helps /,
    );
    expect(await textOf(plotting('subagent-cost', { measure: 'tokens-per-task', seeds: 3 }))).toMatch(
      / at 1 agent and .* More agents raise /,
    );
  });

  it('leaves out a 0 that means “No limit”, and times that the measurement would miss', async () => {
    const { axis } = await setUp(plotting('how-far', { against: 'environment.limit' }));
    expect(axis.values).toEqual([1, 10, 100, 1000, 10_000]);
    const late = await setUp(plotting('retry-storm', { against: 'environment.spikeStartSeconds' }));
    expect(late.axis.values.at(-1)).toBe(late.sampling.seconds / 2);
  });

  it('says why a line ends early', async () => {
    const lossy = plotting('erasure-coding', { measure: 'messages', seeds: 6 });
    expect(await textOf(tweak(lossy, 'agents', 3))).toMatch(/the update does not reach every agent/);
    expect(await textOf(plotting('talk', { against: 'network.loss', seeds: 3 }), [0, 0.5])).toMatch(
      /At 50% packet loss, the update does not reach every agent for Hub and All-to-all\.$/,
    );
  });

  it('has round values of packet loss', async () => {
    const { axis } = await setUp(plotting('talk', { against: 'network.loss' }));
    expect(axis.values).toEqual([0, 0.2, 0.4, 0.6, 0.8]);
  });
});

describe('a measure', () => {
  it('is folded away if it is undefined or constant, and still opens', async () => {
    const { document } = findExample('talk');
    const setup = await setUp(document);
    const inert = listInertMetrics(
      setup,
      await runnerFor(document).measure(listMetricTrials(setup), 'track'),
    );
    expect(inert).toEqual(expect.arrayContaining(['world.timeToFailure', 'world.available']));
    expect(inert).not.toContain('world.bytes');
    expect((await setUp(plotting('talk', { measure: 'world.timeToFailure' }))).measure.label).toBe(
      'Mean time to failure',
    );
  });

  it('gives the reason for its missing points', async () => {
    expect(await textOf(plotting('erasure-coding', { measure: 'messages' }))).toBe(
      'At 31 agents, the update does not reach every agent in some or all runs.',
    );
  });

  it('is named if it is not the example’s, with the tasks that it counts', async () => {
    expect(await textOf(plotting('trust', { measure: 'architecture.bill', seeds: 3 }), [0.6])).toMatch(
      /^The cost per task is lower for Quarantine than .* of the first 10 tasks are solved for Quarantine /,
    );
  });

  it('keeps the picture fixed if it reads the match at one instant', async () => {
    expect(await textOf(plotting('changing-picture', { measure: 'match', seeds: 2 }), [15])).toMatch(
      /^The match with the picture is higher for “With neighbours” than for Alone /,
    );
  });

  it('has no winner without a declared direction', async () => {
    const text = await textOf(plotting('shared-q-learning', { measure: 'environment.steps' }), [16]);
    expect(text).toMatch(/ is (higher|lower) for /);
    expect(text).not.toContain('beats');
  });
});

it('matches a lesson’s points with their formula, also at the size of its run', async () => {
  const document = scaling.lesson.steps[0].playground as PlaygroundDocument;
  const setup = withShownValues(await setUp(document));
  const { curves } = await readState(document, [...setup.axis.values]);
  expect(describeAgreement(withLaw(setup, curves[0]).formula!)).toBe('Matches the simulation within 4.1%');
});

describe('an empty chart offers a step that gives a result:', () => {
  it('another measure', async () => {
    const { setup, curves } = await readState(plotting('erasure-coding', { measure: 'messages' }));
    expect(findWayOn(setup, curves)).toMatchObject({ measure: 'coverage' });
    const undefinedHere = await readState(plotting('talk', { measure: 'world.timeToFailure' }), [16]);
    expect(undefinedHere.text).toBe('At 16 agents, the event that is measured does not happen.');
    expect(findWayOn(undefinedHere.setup, undefinedHere.curves)).toMatchObject({ measure: 'messages' });
  });

  it('a smaller group, if there is too much to simulate', async () => {
    const chosen = { measure: 'world.bytes', against: 'protocol.fanout', seeds: 1 };
    const crowded = tweak(plotting('gossip', chosen), 'protocol.stopsWhenDone', false);
    const { setup, curves } = await readState(crowded, [3]);
    expect(findWayOn(setup, curves)).toEqual({ label: 'Try a group of 125', agents: 125 });
    expect((await readState(tweak(crowded, 'agents', 125), [3])).curves[0].points).toHaveLength(1);
  });
});
