import { describe, expect, it } from 'vitest';
import { createCheckRunner } from '../../src/programs/checks/runner.ts';
import { buildRoster } from '../../src/app/lessons/results/store/roster.ts';
import { identifyLesson } from '../../src/app/lessons/store/identity.ts';
import { noProgress } from '../../src/app/lessons/store/progress.ts';
import { encodeResultFile } from '../../src/app/lessons/store/resultFile.ts';
import { withEvent, workOf } from '../../src/app/lessons/store/work.ts';
import { loadLink } from '../../src/document/links/load.ts';
import { programsOf } from '../../src/engine/contract/program.ts';
import type { Scenario } from '../../src/engine/contract/scenario.ts';
import { programming } from '../../src/teaching/lessons/library/programming.ts';
import { releasedLessons } from '../../src/teaching/lessons/released.ts';
import { check } from '../../src/node/package/check.ts';
import { atOnce } from '../../src/engine/contract/resumable.ts';
import { metricValues } from '../../src/engine/kernel/outcome.ts';
import { judgeTrial } from '../../src/programs/checks/judge.ts';
import { planCheck } from '../../src/programs/checks/plan.ts';
import { drawAimedTrial } from '../../src/programs/checks/trial.ts';
import { runCheck } from '../../src/programs/runCheck.ts';
import { type CheckReport, type CheckSettings, describeTried } from '../../src/programs/check.ts';
import { forgetfulPaxos, revise, sharingUcb, solitaryUcb } from '../../src/programs/sources/exercises.ts';
import { starters } from '../../src/programs/starters.ts';
import { trialCount } from '../helpers/sample.ts';
import { correct } from './bugs/mutants.ts';
import { runFor, withProtocol } from './helpers.ts';

const runner = createCheckRunner();
const brokenIn = ({ properties }: CheckReport): string[] =>
  properties.filter(({ failures }) => failures > 0).map(({ id }) => id);

/** The properties that any of the first runs breaks, without shrinking. */
async function findBroken(scenario: Scenario, settings: CheckSettings, runs: number): Promise<string[]> {
  const outcomes = await runner.perform({ scenario, settings }, [...Array(runs).keys()]);
  return [...new Set(outcomes.flatMap(({ broken }) => broken))];
}

describe('each exercise', () => {
  const reasons = ['broadcast', 'messages', 'average', 'election-safety', 'agreement', 'baseline'];
  const cases = programming.lesson.steps.map((step, index) => ({ ...step, reason: reasons[index] }));
  it.each(cases)('$title: the starter breaks $reason, and the solution passes', async (step) => {
    const { scenario, view } = step.playground ?? expect.unreachable();
    const { check: settings = {} } = view;
    const [{ family }] = programsOf(scenario);
    const all = settings.runs ?? 200;
    const runs = trialCount(Math.ceil(all / 10), all);
    const solved = { ...scenario, [family]: { id: 'custom', source: step.exercise?.solution } };
    const early = await findBroken(scenario, settings, runs);
    expect(early.length > 0 ? early : await findBroken(scenario, settings, all)).toEqual([step.reason]);
    expect(await findBroken(solved, settings, runs)).toEqual([]);
  });

  const leadsAlone = 'agent({ init() { if (me.id === 0) me.lead(1); } });';
  const decidesAlone = `agent({
    init: () => me.id === 0 && me.after(0, 'tell'),
    onTimer: { tell() { me.decide(me.input); me.broadcast('value', me.input); me.after(1, 'tell'); } },
    onMessage: { value: (value) => me.decide(value) },
  });`;
  const exploreLess: [string, string] = ['2 *', '0.2 *'];
  const ignoreOthers: [string, string] = ['record(result);', ''];
  it.each([
    { number: 4, source: leadsAlone, reason: 'election' },
    { number: 5, source: decidesAlone, reason: 'consensus' },
    { number: 6, source: 'agent({ act: () => 2 });', reason: 'baseline' },
    { number: 6, source: revise(solitaryUcb, exploreLess), reason: 'baseline' },
    { number: 6, source: revise(sharingUcb, exploreLess, ignoreOthers), reason: 'baseline' },
  ])('$number refuses a program that avoids the problem', async ({ number, source, reason }) => {
    const { scenario, view } = programming.lesson.steps[number - 1].playground ?? expect.unreachable();
    const [{ family }] = programsOf(scenario);
    const { check: settings = {} } = view;
    const shortcut = { ...scenario, [family]: { id: 'custom', source } };
    expect(await findBroken(shortcut, settings, settings.runs ?? 200)).toEqual([reason]);
  });

  it('6 accepts agents that explore less and also share', async () => {
    const { scenario, view } = programming.lesson.steps[5].playground ?? expect.unreachable();
    const learner = { id: 'custom', source: revise(sharingUcb, exploreLess) };
    expect(await findBroken({ ...scenario, learner }, view.check ?? {}, 10)).toEqual([]);
  });

  it('6 grades a solution without messages on the version that it solved', async () => {
    const { lesson } = programming;
    const earlier = releasedLessons.findLast(
      ({ title, steps }) =>
        title === lesson.title && !steps[5].playground?.view.check?.baseline?.needsMessages,
    )!;
    const program = { id: 'custom', source: revise(solitaryUcb, exploreLess) };
    const work = withEvent(earlier, workOf(earlier, noProgress), 5, { kind: 'passed', program });
    // The student opens the new version before handing in.
    const text = encodeResultFile('A', identifyLesson(lesson), workOf(lesson, { ...noProgress, work }));
    const { students } = buildRoster(
      [{ fileName: '', result: JSON.parse(text) }],
      [lesson, ...releasedLessons],
    );
    const { scenario, view } = students[0].marks[5].task?.step.playground ?? expect.unreachable();
    expect(await findBroken({ ...scenario, learner: program }, view.check ?? {}, 10)).toEqual([]);
  });
});

it.each(starters.filter(({ id }) => id !== 'flooding' && id !== 'push-sum'))(
  'the starter $id tolerates the faults of its own check',
  async ({ scenario, check: settings }) => {
    expect(await findBroken(scenario, settings, trialCount(4, 200))).toEqual([]);
  },
);

describe('Check', () => {
  it('shrinks a failure to a link that replays it', async () => {
    const result = await check(withProtocol(forgetfulPaxos), { runs: 30, threads: 0 });
    const found =
      result.properties.find(({ id }) => id === 'agreement')?.counterexample ?? expect.unreachable();
    expect(brokenIn(result)).toEqual(['agreement']);
    expect(found.summary).toMatch(/^[23] agents, [12] crash(es)?(, [12] \w+ messages?)?$/);
    const { scenario, commands, view } = loadLink(found.link).document;
    expect(runFor(scenario, 100, commands).verdict).toEqual({
      state: 'violated',
      text: `Agreement: ${found.text}`,
      violation: { invariant: 'Agreement', text: found.text },
      time: view.time,
    });
  });

  it('gives the same report on any number of runners', async () => {
    const request = { scenario: starters[0].scenario, settings: { runs: 10, faults: ['loss' as const] } };
    const report = await runCheck(request, [runner]);
    expect(await runCheck(request, [runner, runner, runner])).toEqual(report);
    expect(report.properties.at(-1)?.counterexample?.summary).toMatch(
      /^2 agents, (2 updates, )?1 lost message$/,
    );
  });

  it('stops early if the program throws', async () => {
    const scenario = withProtocol('agent({\n init() { null.x; } });');
    const { runs, properties } = await runCheck({ scenario, settings: {} }, [runner]);
    expect(runs).toBe(8);
    expect(properties[0].counterexample?.text).toMatch(/^Line 2: TypeError/);
  });

  it('finds duplicates, slowness and a missing handler', async () => {
    const twice = 'agent({ onUpdate(id) { me.deliver(id); me.deliver(id); } });';
    const quiet = { faults: [] };
    expect(await findBroken(withProtocol(twice, { agents: 1 }), quiet, 1)).toEqual(['duplicates']);
    expect(await findBroken(starters[1].scenario, { ...quiet, maxLatency: 0.01 }, 20)).toEqual(['latency']);
    expect(await findBroken(withProtocol('agent({});'), { ...quiet, goal: 'broadcast' }, 1)).toEqual([
      'broadcast',
    ]);
  });

  it('accepts a sequencer, and rejects a store that applies requests locally as not linearizable', async () => {
    const environment = { id: 'records', rate: 3, keys: 1 };
    const local = 'agent({ onRequest(id) { me.commit(id * me.n + me.id, id); } });';
    const sequencer = `const ordered = new Set(), log = []; let next = 0;
      agent({ onRequest(id) { me.send(0, 'order', id); }, onMessage: {
        order(id) {
          if (ordered.has(id)) return;
          for (let to = 0; to < me.n; to++) me.send(to, 'entry', [ordered.size, id]);
          ordered.add(id);
        },
        entry([index, id]) { for (log[index] = id; log[next]; next++) me.commit(next, log[next]); } } });`;
    expect(await findBroken(withProtocol(sequencer, { environment }), { faults: [] }, 3)).toEqual([]);
    expect(await findBroken(withProtocol(local, { environment }), { faults: [] }, 3)).toContain(
      'linearizability',
    );
  });

  it('uses only the listed faults, and keeps the agents of a scenario', async () => {
    const { tried } = await check(withProtocol(correct.paxos), { runs: 40, faults: ['crash'], threads: 0 });
    expect(tried).toMatchObject({ agents: [5], partitions: 0, lost: 0, delayed: 0, duplicated: 0 });
    expect(describeTried({ tried })).toMatch(/^Tried 5 agents, with \d+ crashes in all\. This is no proof/);
  });

  it('replays the faults that it aimed as the same run', () => {
    const plan = atOnce(planCheck({ scenario: withProtocol(correct.raft), settings: {} }));
    for (let seed = 1; seed <= 20; seed++) {
      const aimed = atOnce(judgeTrial(plan, drawAimedTrial(plan, seed, 3)));
      const replayed = runFor(aimed.scenario, aimed.world.now, aimed.commands);
      expect(metricValues(replayed)).toEqual(metricValues(aimed.world));
      expect(replayed.notes.filter(({ kind }) => kind === 'no effect')).toEqual([]);
    }
  });

  it('refuses a scenario without a program, and invalid settings', async () => {
    const builtIn = withProtocol('', { protocol: { id: 'gossip' } });
    await expect(check(builtIn, { threads: 0 })).rejects.toThrow('protocol.id: "gossip"; expected a program');
    await expect(check(builtIn, { runs: 0 })).rejects.toThrow('runs: 0; expected a whole number from 1');
  });
});
