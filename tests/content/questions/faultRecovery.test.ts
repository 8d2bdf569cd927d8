import { describe, expect, it } from 'vitest';
import { verdictOf } from '../../../src/engine/kernel/outcome.ts';
import type { World } from '../../../src/engine/kernel/world.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { patched } from '../../../src/analysis/studies/patched.ts';
import { questions } from '../../../src/content/questions/index.ts';
import type { Patch } from '../../../src/content/questions/question.ts';
import { baseScenario, settingPatch, defaultSetting } from '../../../src/content/questions/setting.ts';
import { sampled } from '../../helpers/sample.ts';

/**
 * Each fault starts at 25% of the run, lasts 10% of it and hits a third of the agents. A run that ends must
 * do so at most 25% later. Any other must return to within a factor of 2 of its usual event rate in the last
 * quarter. `lastingEffects` explains every exception.
 */
const [FAULT_START, FAULT_DURATION, AFFECTED_FRACTION, LAST_QUARTER, MAX_DELAY_FACTOR, RATE_FACTOR] = [
  0.25, 0.1, 0.34, 0.75, 1.25, 2,
];

const MAX_EVENTS = 3e6;
const END_STATES = ['done', 'converged', 'agreed'];

interface FaultPreset {
  id: string;
  needsWork?: boolean;
  values: Patch;
}

const someAgents = { many: AFFECTED_FRACTION };
const faultPresets: readonly FaultPreset[] = [
  { id: 'crash', values: someAgents },
  { id: 'slow', needsWork: true, values: someAgents },
  { id: 'hang', needsWork: true, values: someAgents },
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

const worlds = questions.flatMap((question) =>
  question.designs.map(({ id }) => {
    const { values } = question.axis;
    const at = values[values.length >> 1];
    const setting = { ...defaultSetting(question), at, design: id };
    return {
      name: `${question.id} ${id}`,
      question: question.id,
      design: id,
      seconds: question.seconds ?? 1e6,
      world: patched(baseScenario(question, setting), settingPatch(question, setting)) as {
        faults?: object[];
        architecture?: object;
      },
    };
  }),
);

/** The number of events in the last quarter of the run. */
function finalEvents(world: World, seconds: number): number {
  world.advance(LAST_QUARTER * seconds, MAX_EVENTS);
  const before = world.events;
  world.advance(seconds, MAX_EVENTS);
  return world.events - before;
}

/** The scenario with a temporary fault added. */
function withFault<W extends (typeof worlds)[number]['world']>(
  world: W,
  preset: FaultPreset,
  seconds: number,
) {
  const { id, values } = preset;
  const when = { law: 'once', atSeconds: FAULT_START * seconds, lastsSeconds: FAULT_DURATION * seconds };
  return { ...world, faults: [...(world.faults ?? []), { id, ...when, ...values }] };
}

describe('after a temporary fault', () => {
  it.each(sampled(worlds, ({ name }) => name, 8))(
    '$name recovers',
    ({ question, design, world, seconds: maxSeconds }) => {
      const baseline = openWorld(world);
      baseline.advance(maxSeconds, MAX_EVENTS, () => verdictOf(baseline).state !== 'running');
      const { state } = verdictOf(baseline);
      const seconds = baseline.now;
      const baselineEvents = finalEvents(openWorld(world), seconds);
      const recovers = (preset: FaultPreset): boolean => {
        const faulty = openWorld(withFault(world, preset, seconds));
        if (!END_STATES.includes(state)) {
          const events = finalEvents(faulty, seconds);
          return events >= baselineEvents / RATE_FACTOR && events <= baselineEvents * RATE_FACTOR;
        }
        faulty.advance(MAX_DELAY_FACTOR * seconds, MAX_EVENTS, () => verdictOf(faulty).state === state);
        return verdictOf(faulty).state === state;
      };
      // Faults on work need an architecture.
      const presets = faultPresets.filter(({ needsWork }) => !needsWork || world.architecture !== undefined);
      const idsOf = (some: readonly FaultPreset[]) => some.map(({ id }) => id);
      expect(idsOf(presets.filter((preset) => !recovers(preset)))).toEqual(
        idsOf(presets.filter(({ id }) => `${question} ${design} ${id}` in lastingEffects)),
      );
    },
  );
});
