/** Every design of every question recovers from a temporary fault, except those in `lastingEffects`. */
import { expect, it } from 'vitest';
import { verdictOf } from '../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../src/engine/kernel/world.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { patched } from '../../../src/analysis/studies/patched.ts';
import { questions } from '../../../src/content/questions/index.ts';
import type { Patch } from '../../../src/content/questions/question.ts';
import { baseScenario, settingPatch, defaultSetting } from '../../../src/content/questions/setting.ts';
import { sampled } from '../../helpers/sample.ts';

/** When the fault starts, and how long it lasts, as shares of the run without it. */
const FAULT_START = 0.25;
const FAULT_DURATION = 0.1;
/** A run that reaches one of these states has recovered if it still does, in at most this multiple of the time. */
const END_STATES = ['done', 'converged', 'agreed'];
const MAX_DELAY_FACTOR = 1.25;
/** Any other run has recovered if the events in its last quarter are within this factor of their usual number. */
const MAX_RATE_FACTOR = 2;
const MAX_EVENTS = 3e6;

interface Fault {
  id: string;
  /** It acts on the work of an architecture. */
  needsWork?: boolean;
  values: Patch;
}

const aThirdOfAgents = { many: 0.34 };
const faults: readonly Fault[] = [
  { id: 'crash', values: aThirdOfAgents },
  { id: 'slow', needsWork: true, values: aThirdOfAgents },
  { id: 'hang', needsWork: true, values: aThirdOfAgents },
  { id: 'partition', values: {} },
  { id: 'loss', values: { share: 0.5 } },
  { id: 'garbled', values: { bitErrors: 0.01, many: 1000 } },
];

const sentOnce = 'Broadcast sends once, so a node that misses the update never gets it.';
const backoff = 'Retransmission backs off exponentially, so the last acknowledgements arrive late.';
const lostVotes = 'A lost vote is noticed only after a timeout, and the repeated request can be lost too.';
const notRetried = 'Clients do not retry, so the requests that a crashed node held are lost for good.';
const leakedSlots = 'Calls have no timeout, so a lost call occupies its slot for good.';

/** Why a design does not recover, by the ids of the question, the design and the fault. */
const lastingEffects: Readonly<Record<string, string>> = {
  'gossip tell crash': sentOnce,
  'gossip tell partition': sentOnce,
  'gossip tell garbled': sentOnce,
  'four-villages 2 crash':
    'The update needs only a few rounds, so the rounds lost to a crash delay it noticeably.',
  'more-failures all crash': notRetried,
  'more-failures majority crash': notRetried,
  'receipts 2 crash': backoff,
  'receipts 2 garbled': backoff,
  'receipts 3 loss': lostVotes,
  'repeat-or-correct 2 crash': backoff,
  'repeat-or-correct 2 partition': backoff,
  'repeat-or-correct 2 garbled': backoff,
  'repeat-or-correct 3 crash': lostVotes,
  'repeat-or-correct 3 partition': lostVotes,
  'turn-away 2 partition': leakedSlots,
  'turn-away 2 loss': leakedSlots,
  'turn-away 2 garbled': leakedSlots,
};

interface Design {
  /** The ids of the question and the design. */
  name: string;
  scenario: { faults?: object[]; architecture?: object };
  maxSeconds: number;
}

/** Each design in the middle of its question's axis. */
const designs = questions.flatMap((question) =>
  question.designs.map(({ id }): Design => {
    const { values } = question.axis;
    const setting = { ...defaultSetting(question), at: values[Math.floor(values.length / 2)], design: id };
    return {
      name: `${question.id} ${id}`,
      scenario: patched(
        baseScenario(question, setting),
        settingPatch(question, setting),
      ) as Design['scenario'],
      maxSeconds: question.seconds ?? 1e6,
    };
  }),
);

function countLastQuarterEvents(world: World, seconds: number): number {
  world.advance(0.75 * seconds, MAX_EVENTS);
  const before = world.events;
  world.advance(seconds, MAX_EVENTS);
  return world.events - before;
}

/** How the design runs without the fault: its final state, its duration and the events in its last quarter. */
function runUndisturbed({ scenario, maxSeconds }: Design) {
  const world = openWorld(scenario);
  world.advance(maxSeconds, MAX_EVENTS, () => verdictOf(world).state !== 'running');
  const events = countLastQuarterEvents(openWorld(scenario), world.now);
  return { state: verdictOf(world).state, seconds: world.now, events };
}

function recovers(
  { scenario }: Design,
  { id, values }: Fault,
  usual: ReturnType<typeof runUndisturbed>,
): boolean {
  const { state, seconds } = usual;
  const timing = { law: 'once', atSeconds: FAULT_START * seconds, lastsSeconds: FAULT_DURATION * seconds };
  const world = openWorld({
    ...scenario,
    faults: [...(scenario.faults ?? []), { id, ...timing, ...values }],
  });
  if (END_STATES.includes(state)) {
    const hasEnded = (): boolean => verdictOf(world).state === state;
    world.advance(MAX_DELAY_FACTOR * seconds, MAX_EVENTS, hasEnded);
    return hasEnded();
  }
  const events = countLastQuarterEvents(world, seconds);
  return events >= usual.events / MAX_RATE_FACTOR && events <= usual.events * MAX_RATE_FACTOR;
}

it.each(sampled(designs, ({ name }) => name, 8))('$name recovers after a temporary fault', (design) => {
  const usual = runUndisturbed(design);
  const applicable = faults.filter(
    ({ needsWork }) => !needsWork || design.scenario.architecture !== undefined,
  );
  const lasting = applicable.filter((fault) => !recovers(design, fault, usual));
  const explained = applicable.filter(({ id }) => `${design.name} ${id}` in lastingEffects);
  expect(lasting).toEqual(explained);
});
