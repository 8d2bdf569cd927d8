/** The pictures that the course teaches from show what their headlines count, and nothing that is false. */
import { describe, expect, it } from 'vitest';
import { findLeader } from '../../../src/app/playground/controls/store/leader.ts';
import { partitionFrom } from '../../../src/app/session/genericCommands.ts';
import { LiveData } from '../../../src/app/session/liveData.ts';
import { layOutGraph } from '../../../src/app/views/environment/draw/graph/panel.ts';
import { stateBands } from '../../../src/app/views/timeline/states.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import { formatMoney } from '../../../src/engine/contract/format.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import type { Scene } from '../../../src/engine/contract/scene.ts';
import { partsOf } from '../../../src/engine/open.ts';
import { Session } from '../../../src/engine/session/session.ts';
import { runsOf } from '../../../src/document/designs.ts';
import { applySettings } from '../../../src/document/presentation.ts';
import { simulatedCurves } from '../../../src/findings/curves/reading.ts';
import { placeRuns, scoreCurves } from '../../../src/findings/curves/scores.ts';
import { scalingStudies } from '../../../src/findings/points/studies.ts';
import { runnerFor } from '../../../src/node/generate/headlines.ts';
import { experiment } from '../../content/examples/experiment.ts';
import { findExample } from '../playground/tweaks.ts';

/** One of an example's runs as the page has it at a time. */
function watch(id: string, time: number, { run = 0, set = {}, added = [] as Command[] } = {}) {
  const { scenario, commands } = runsOf(findExample(id).document)[run];
  const parts = partsOf(applySettings(scenario, { set }));
  const session = new Session(parts, [...commands, ...added], { now: () => 0, isLate: () => false });
  const data = new LiveData(atOnce(session.start()));
  atOnce(session.seek(time));
  data.apply({ ...atOnce(session.update()), current: atOnce(session.currentState(0)) });
  const scene = <K extends Scene['kind']>(kind: K) =>
    data.scenesAt(time).findLast((one): one is Extract<Scene, { kind: K }> => one.kind === kind) ??
    expect.unreachable(kind);
  return { data, scene };
}

describe('Raft', () => {
  const { data } = watch('raft', 0.5);
  const { notes, channels, messages, messageKinds } = data.recording;
  const [{ time: electedAt, agent: leader = -1 }] = notes.filter(({ kind }) => kind === 'elected');

  it('draws the winner as the leader from the vote that elects it', () => {
    const role = channels.findIndex(({ id }) => id === 'role');
    const [candidate, elected] = stateBands(data, role, [leader], { from: 0, to: 0.5 });
    expect([candidate.label, elected.label]).toEqual(['Candidate, term 1', 'Leader, term 1']);
    expect([candidate.to, elected.from]).toEqual([electedAt, electedAt]);
    const votes = [...messages.from.keys()].filter(
      (row) =>
        messageKinds[messages.kind[row]].glyph !== 'payload' &&
        messages.to[row] === leader &&
        messages.from[row] !== leader &&
        messages.endedAt[row] <= candidate.to,
    );
    expect(votes).toHaveLength(2);
  });

  it('does so in a large cluster too', () => {
    const large = watch('raft', 1, { set: { agents: 70 } }).data;
    const { time, agent = -1 } =
      large.recording.notes.find(({ kind }) => kind === 'elected') ?? expect.unreachable();
    const role = channels.findIndex(({ id }) => id === 'role');
    const bands = stateBands(large, role, [agent], { from: 0, to: 1 });
    expect(bands.find(({ label }) => label.startsWith('Leader'))?.from).toBe(time);
  });

  it('cuts the leader off in a partition, so that the majority elects another', () => {
    expect([0.2, 0.5].map((time) => findLeader(watch('raft', time).data, time))).toEqual([undefined, leader]);
    const added = [{ ...partitionFrom(5, leader), time: 0.5 }];
    const elections = watch('raft', 2, { added }).data.recording.notes.filter(
      ({ kind }) => kind === 'elected',
    );
    expect(elections.length).toBeGreaterThan(1);
    expect(added[0].groups?.[elections[1].agent ?? -1]).toBe(0);
  });
});

it.each([
  [0.6, 30],
  [0.001, 200],
])('a hub that waits %f s has lines as wide as its messages', (seconds, atLeast) => {
  const { data, scene } = watch('talk', 5, { set: { 'protocol.hubSeconds': seconds } });
  const drawn = scene('graph').links.reduce((total, { weight = 0 }) => total + 2 * weight, 0);
  expect(drawn).toBeGreaterThanOrEqual(atLeast);
  expect(drawn).toBe(data.recording.messages.count);
});

it('talk marks the design with the fewest messages as that, and not as the cheapest', async () => {
  const { document } = findExample('talk');
  const runner = runnerFor(document);
  const setup = await runner.setUp(document);
  const curves = simulatedCurves(setup, await runner.measure(scalingStudies(setup), 'curve'));
  const { runs } = scoreCurves(setup, curves, placeRuns(setup) ?? []);
  expect(runs.map(({ mark }) => mark)).toEqual(['Fewest messages', undefined, undefined]);
});

describe('PBFT', () => {
  it('draws its messages by phase, of which two grow with the square', () => {
    const [few, many] = [7, 14].map((agents) =>
      watch('pbft', 1, { set: { agents, 'faults.0.liars': 0 } })
        .scene('bars')
        .bars.map(({ value }) => value),
    );
    expect(many[0] / few[0]).toBeLessThan(2.6);
    for (const phase of [1, 2]) expect(many[phase] / few[phase]).toBeGreaterThan(3.4);
  });

  it.each([0.12, 0.2, 0.3, 0.32, 0.34])('shows no vote of replicas that crash at %f s', (time) => {
    const added = [1, 2].map((agent): Command => ({ time, do: 'crash', agent }));
    const { points } = watch('pbft', time + 0.1, { added }).scene('plot');
    const voters = points.filter(({ size }) => size === 'tile').flatMap(({ agent }) => agent ?? []);
    expect(voters.filter((agent) => agent === 1 || agent === 2)).toEqual([]);
  });
});

it('two-phase commit draws each wait, on one scale for both runs', () => {
  const [blocked, freed] = [0, 1].map((run) => {
    const plot = layOutGraph(watch('two-phase-commit', 4.5, { run }).scene('graph'), {
      width: 480,
      height: 240,
    });
    const bars = plot.lines.filter(({ look }) => look === 'filled');
    const [[left], [right]] = bars[0].positions;
    return { count: bars.length, length: right - left, text: plot.landmarks?.at(-1)?.text };
  });
  expect([blocked.count, freed.count]).toEqual([4, 3]);
  expect(freed.text).toMatch(/^2\.5\ss$/);
  expect(blocked.length / freed.length).toBeCloseTo(Number.parseFloat(blocked.text ?? '') / 2.5, 1);
});

it('hot-service blames the workers where requests are missed with memory to spare', () => {
  const set = { agents: 6, 'architecture.machineMemory': 32 };
  expect(watch('hot-service', 60, { set }).scene('flow')).toMatchObject({
    note: { text: 'Only 16 copies can run', detail: 'no worker is left', isBad: true },
  });
});

describe('at the start, where a class guesses,', () => {
  it('subagent-cost has cost nothing', () => {
    const scenes = watch('subagent-cost', 0).data.scenesAt(0);
    const texts = scenes.flatMap((scene) => (scene.kind === 'plot' ? (scene.landmarks ?? []) : []));
    expect(texts.map(({ text }) => text)).toContain(`This task: ${formatMoney(0)}`);
  });

  it('quorums draws the same kinds of replica whether or not a read can miss', () => {
    const [missing, overlapping] = [0, 1].map((run) => watch('quorums', 0, { run }).scene('plot'));
    const listStyles = ({ points }: typeof missing) => new Set(points.map(({ style }) => style));
    expect(listStyles(missing)).toEqual(listStyles(overlapping));
    expect(missing.caption).toBe('2 of 5 replicas are written, and 2 will be read');
  });

  it('recommenders that share are not said to learn alone', () => {
    expect(watch('recommenders', 0).scene('flow')).toMatchObject({ note: { text: 'After 1 try each' } });
  });
});

it('self-healing states the links that it builds beside its result', () => {
  const example = findExample('self-healing');
  expect(example.document.display?.figures).toEqual(['remedies.0.joined']);
  expect(experiment(example)('remedies.0.joined', { at: 10 })).toBeGreaterThan(20);
});
