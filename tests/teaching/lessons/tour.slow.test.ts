import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import { startOfAction, timeBeforeAction } from '../../../src/app/lessons/store/action.ts';
import { followCommands } from '../../../src/document/linkedRuns.ts';
import { applySettings } from '../../../src/document/presentation.ts';
import { reviseDocument } from '../../../src/document/revise.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { sliderOf, type StepAction } from '../../../src/teaching/lessons/lesson.ts';
import { tour } from '../../../src/teaching/lessons/library/tour.ts';
import { overviewSystems } from '../../../src/content/overview/systems.ts';
import type { Command } from '../../../src/engine/contract/command.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { metricValues } from '../../../src/engine/kernel/outcome.ts';
import { openWorld, record } from '../../../src/engine/open.ts';

const catalog = describeCatalog();
const MOMENTS = 6;

/** The metrics of the step's own run, and then of each pinned one. */
type Runs = Record<string, number>[];

/** What a step says, as assertions on the runs at any moment at which the visitor can read it as a result. */
interface Claims {
  before(...runs: Runs): void;
  after(...runs: Runs): void;
}

const MATCH = 'environment.match';
const HAVE = 'environment.have';
const SOLVED = 'environment.allRight';
const MISSED = 'environment.missed';
const ALL_KNOW = 'environment.allKnow';
const TRIPS = 'environment.episodes';
const EFFORT = 'architecture.effort';
const HELPED = 'environment.helped';

const above = (value: number, bound: number): void => expect(value).toBeGreaterThan(bound);
const below = (value: number, bound: number): void => expect(value).toBeLessThan(bound);
const allHavePicture = (run: Runs[0]): void => expect(run[HAVE]).toBe(run['environment.honest']);
const messagesPerRound = (run: Runs[0]): number => run['world.sent'] / run['learner.rounds'];

const claims: Record<string, Claims> = {
  'One agent is not enough': {
    before: (run) => expect(run[MATCH]).toBeCloseTo(14, 0),
    after: allHavePicture,
  },
  'A team of AI agents': {
    before: (team, single) => above(team[SOLVED], single[SOLVED] + 10),
    after(team, single) {
      below(team[SOLVED], single[SOLVED] - 10);
      expect(single['architecture.failedByOverlooked']).toBe(0);
      above(team['architecture.failedByStateLost'], (single[SOLVED] - team[SOLVED]) / 2);
    },
  },
  'One program or many?': {
    before: (monolith, services) => below(Math.max(monolith[MISSED], services[MISSED]), 3),
    after(monolith, services) {
      above(monolith[MISSED], Math.max(15, 5 * services[MISSED]));
      above(services['environment.degraded'], 20);
    },
  },
  'A server or peers?': {
    before(peers, server) {
      above(server[MATCH], peers[MATCH]);
      below(server['world.sent'], peers['world.sent'] / 4);
    },
    after(peers, server) {
      allHavePicture(peers);
      expect(server[HAVE]).toBe(0);
    },
  },
  'Why not tell everyone?': {
    before(run) {
      allHavePicture(run);
      expect(messagesPerRound(run) / 234).toBeCloseTo(1, 1);
    },
    after(run) {
      expect(run[HAVE]).toBe(0);
      expect(Math.abs(run['world.sent'] / (48 * 47) - run['learner.rounds'])).toBeLessThanOrEqual(1);
    },
  },
  Gossip: {
    before: (crowd, few) => expect(Math.round(crowd[ALL_KNOW] / few[ALL_KNOW])).toBe(2),
    after(...runs) {
      for (const run of runs) expect(run['environment.spread']).toBe(100);
      above(runs[0][ALL_KNOW], 40);
      above(runs[1][ALL_KNOW], 20);
    },
  },
  Agreeing: {
    before: (run) => expect(run['protocol.term']).toBe(1),
    after(run) {
      expect(run['world.alive']).toBe(4);
      above(run['protocol.term'], 1);
      expect(run['world.broken']).toBe(0);
      below(run['protocol.leaderless'], 0.7);
    },
  },
  'Learning together': {
    before: (sharing, alone) => above(sharing[TRIPS], 10 * alone[TRIPS]),
    after(sharing, alone) {
      below(sharing[TRIPS], alone[TRIPS] + 2);
      const hasShared = sharing['world.sent'] > 0;
      expect(hasShared).toBe(sharing['world.seconds'] >= 100);
      if (!hasShared) expect(sharing[TRIPS]).toBe(alone[TRIPS]);
    },
  },
  'Different goals': { before: (run) => below(run[EFFORT], 55), after: (run) => above(run[EFFORT], 60) },
  'Different speeds': { before: (run) => below(run[MATCH], 55), after: allHavePicture },
  Liars: { before: (run) => below(run[HAVE], 46 - 12), after: (run) => above(run[HAVE], 43) },
  'A noisy network': { before: (run) => below(run[MATCH], 20), after: allHavePicture },
  'Half of them crash': { before: (run) => below(run[HAVE], 12), after: allHavePicture },
  // Its moments without the action are those just before a change.
  'The world changes': { before: (run) => above(run[HAVE], 12), after: (run) => expect(run[HAVE]).toBe(0) },
  'A hospital': {
    before: (five, one) => above(one[HELPED], five[HELPED] + 15),
    after: (five, one) => above(five[HELPED], one[HELPED] + 10),
  },
};

function expectThroughout(
  document: PlaygroundDocument,
  from: number,
  to: number,
  claim: Claims['after'],
): void {
  const worlds = [document, ...document.pinned].map(({ scenario, commands }) =>
    openWorld(scenario, commands),
  );
  for (const moment of range(MOMENTS)) {
    const time = from + ((to - from) * moment) / (MOMENTS - 1);
    for (const world of worlds) world.advance(time);
    try {
      claim(...worlds.map((world) => metricValues(world)));
    } catch (cause) {
      throw new Error(`At ${time} s: ${(cause as Error).message}`, { cause });
    }
  }
}

/** The document after the action at a time, with the pinned runs following as they do in the page. */
function withAction(document: PlaygroundDocument, action: StepAction, time: number): PlaygroundDocument {
  const { set = {}, crash, live } = action;
  if (!live && !crash) return reviseDocument(catalog, document, applySettings(document.scenario, action));
  const findLeader = () =>
    record(document.scenario, [], time).notes.findLast(({ kind }) => kind === 'elected');
  const added: Command[] = crash
    ? [{ time, do: 'crash', agent: findLeader()?.agent }]
    : Object.entries(set).map(([path, value]) => ({ time, do: 'set', path, value }));
  const commands = [...document.commands, ...added];
  return { ...document, commands, pinned: followCommands(catalog, document, commands) };
}

const { steps } = tour.lesson;
const simulated = steps.flatMap(({ title, playground, action }) =>
  playground && action ? [{ title, playground, action }] : [],
);

it('has an action with a closing sentence on every step, and no further control', () => {
  expect(steps).toHaveLength(16);
  expect(simulated.map(({ title }) => title)).toEqual(Object.keys(claims));
  for (const { action, controls = [] } of steps)
    expect([Boolean(action?.outcome), controls]).toEqual([true, []]);
});

it('ends on two systems of each trend', () => {
  expect(overviewSystems.map(({ trend }) => trend).sort()).toEqual(
    ['improves', 'levels', 'worsens'].flatMap((trend) => [trend, trend]),
  );
});

describe.each(simulated)('$title', ({ title, playground, action }) => {
  const { duration = 0, pace = 1 } = playground.view;
  const { after = 0 } = action;
  const earliest = startOfAction(playground, action);

  it('holds without the action', () => {
    expectThroughout(playground, timeBeforeAction(playground, action), duration, claims[title].before);
  });

  // A replay is the same run whenever it is asked for. Switching off starts the step again, so twice is like once.
  const moments =
    action.live || action.crash
      ? range(5).map((i) => earliest + ((duration - earliest) * i) / 4)
      : [earliest];
  it.each(moments)('holds after the action at %d s, for as long as the run plays', (time) => {
    const end = time + after < duration ? duration : 2 * duration;
    expectThroughout(withAction(playground, action, time), time + after, end, claims[title].after);
  });

  if (action.holdsFrom !== undefined)
    it('holds from the first value at which it is said', () => {
      const set = { [String(sliderOf(action)?.path)]: Number(action.holdsFrom) };
      const changed = withAction(playground, { ...action, set }, earliest);
      expectThroughout(changed, earliest + after, duration, claims[title].after);
    });

  it('shows its effect within 8 s of playback', () => {
    expect(after / pace).toBeLessThanOrEqual(8);
  });
});
