import { describe, expect, it } from 'vitest';
import { exp } from '../../../../src/engine/math/index.ts';
import { metricValues, verdictOf } from '../../../../src/engine/kernel/outcome.ts';
import { DEFAULT_WORK_LIMIT, openWorld } from '../../../../src/engine/open.ts';
import { atOnce } from '../../../../src/engine/contract/resumable.ts';
import { startRecorder, stateOf } from '../../../helpers/demos.ts';
import type { Command } from '../../../../src/engine/contract/command.ts';
import { plainScenario } from '../../../../src/engine/contract/demo.ts';
import { readScenes } from '../../../../src/engine/session/scenes.ts';

interface Options {
  id?: string;
  agents?: number;
  environment?: object;
  faults?: object[];
  remedies?: object[];
}

function runToCompletion({ id = 'single', agents = 1, environment, faults = [], remedies = [] }: Options) {
  const world = openWorld({
    version: 1,
    seed: 1,
    agents,
    topology: { id: 'complete' },
    protocol: { id: 'flooding' },
    network: { id: 'constant' },
    faults,
    remedies,
    environment: { id: 'tasks', arrivals: 'one', limit: 400, shape: 'apart', steps: 1, ...environment },
    architecture: { id, budget: 1000, tests: false, firstTurn: 0, ...(id === 'single' && { tries: 'once' }) },
  });
  world.advance(1e7, 1e8, () => verdictOf(world).state !== 'running');
  expect(verdictOf(world).state).toBe('done');
  return metricValues(world);
}

describe('checkpoints', () => {
  const [work, mtbf, save] = [100, 50, 0.5];
  const runWithCheckpoints = (everySeconds: number, overrides: Options = {}) =>
    runToCompletion({
      environment: { work },
      faults: [{ id: 'crash', betweenSeconds: mtbf, lastsSeconds: 0.001 }],
      remedies: [{ id: 'checkpoints', everySeconds, saveSeconds: save }],
      ...overrides,
    });

  it.each([2, 5, 10, 20])(
    'every %d s of a 100 s job give the completion time of the closed form',
    (everySeconds) => {
      // With exponential failures, an uninterrupted segment of s seconds takes M(e^(s/M) − 1) on average.
      const segmentSeconds = (seconds: number) => mtbf * (exp(seconds / mtbf) - 1);
      const segments = work / everySeconds;
      const expected = (segments - 1) * segmentSeconds(everySeconds + save) + segmentSeconds(everySeconds);
      const { 'environment.seconds': seconds } = runWithCheckpoints(everySeconds);
      expect(Math.abs(seconds / expected - 1)).toBeLessThan(0.03);
    },
  );

  it('add only their saving time if nothing crashes', () => {
    const withoutCrashes = runWithCheckpoints(10, { faults: [] });
    expect(withoutCrashes['environment.seconds']).toBeCloseTo(work + 9 * save, 6);
    expect(withoutCrashes['remedies.0.lost']).toBe(0);
  });

  it('resume soonest on a hot standby, then on a cold one, then on the restarted agent', () => {
    const completionSeconds = (spareSeconds: number, agents = 2): number =>
      runWithCheckpoints(10, {
        agents,
        environment: { work, limit: 200 },
        faults: [{ id: 'crash', each: true, betweenSeconds: mtbf, lastsSeconds: 20 }],
        remedies: [{ id: 'checkpoints', everySeconds: 10, saveSeconds: save, spareSeconds }],
      })['environment.seconds'];
    const [hot, cold, never] = [0, 10, 1000].map((seconds) => completionSeconds(seconds));
    expect(hot).toBeLessThan(cold - 5);
    expect(cold).toBeLessThan(never - 5);
    // A single agent has no standby, so the failover time does not matter.
    expect(completionSeconds(1000, 1)).toBe(completionSeconds(0, 1));
  });

  it('preserve a team’s completed steps when its orchestrator crashes', () => {
    const stepsCorrect = (remedies: object[]) =>
      runToCompletion({
        id: 'centralized',
        agents: 5,
        remedies,
        environment: { steps: 8, limit: 60, difficulty: 0, spread: 0 },
        faults: [{ id: 'crash', each: true, betweenSeconds: 20, lastsSeconds: 4 }],
      })['environment.stepsRight'];
    expect(100 - stepsCorrect([{ id: 'checkpoints' }])).toBeLessThan((100 - stepsCorrect([])) / 4);
  });
});

it('the picture shows saved work, checkpoints, the work that a crash destroys, and the outage', () => {
  const scenario = {
    ...plainScenario,
    agents: 1,
    environment: { id: 'tasks', arrivals: 'one', limit: 1, shape: 'apart', steps: 1, work: 100 },
    architecture: { id: 'single', budget: 1000, tests: false, firstTurn: 0, tries: 'once' },
    remedies: [{ id: 'checkpoints', everySeconds: 10, saveSeconds: 1 }],
  };
  const commands: Command[] = [
    { time: 15, do: 'crash', agent: 0 },
    { time: 20, do: 'restart', agent: 0 },
  ];
  const recorder = startRecorder({ ...stateOf().document, scenario, commands });
  atOnce(recorder.record(25, DEFAULT_WORK_LIMIT));
  const scene = readScenes(recorder.world, 0).find(({ label }) => label === 'Checkpoints');
  const bars = scene?.kind === 'schedule' ? scene.schedules[0].bars : [];
  expect(bars.map(({ style, to }) => `${style.label} until ${Math.round(to)}`)).toEqual([
    'Saved work until 10',
    'Checkpoint until 11',
    'Lost in a crash until 15',
    'Down until 20',
    'Not saved yet until 25',
  ]);
});
