import { defineFault, type Fault } from '../../contract/fault.ts';
import { toggle, type ValuesOf } from '../../contract/params.ts';
import { Chance } from '../../math/chance.ts';
import { defineBurstFault } from './burst.ts';
import {
  sampleFirstDelay,
  hasScheduleEnded,
  sampleFaultDuration,
  sampleInterval,
  type Timing,
} from './schedule/timing.ts';

const networkWide = defineBurstFault('loss', {
  label: 'Packet loss bursts',
  summary: 'During a burst, many messages are dropped.',
  listing: { topic: 'networkFaults', tagline: 'Many messages are dropped for a while' },
  words: 'burst loss, message loss, omission fault, Gilbert-Elliott',
  source:
    'The two-state channel of Gilbert, Bell System Technical Journal 39, 1960, and Elliott, ibid. 42, 1963.',
  startNote: 'Packet loss burst started.',
  endNote: 'Packet loss burst ended.',
});

const params = {
  ...networkWide.params,
  eachLink: toggle({
    label: 'Independent per link',
    help: 'Each directed link has its own bursts, independent of the others.',
    default: false,
  }),
};

/** The Gilbert–Elliott state of one directed link, with the state of its own random generator. */
interface LinkState {
  isBad: boolean;
  nextChangeAt: number;
  generatorState: Int32Array;
}

export interface LossState {
  /** The state of the `networkWide` fault, which this one wraps. */
  networkWide: unknown;
  seed: number;
  /** By from × n + to. */
  links: Map<number, LinkState>;
}

type Values = ValuesOf<typeof params> & Timing & { share: number };

/**
 * Bursty packet loss, as a two-state Gilbert–Elliott channel. Either the whole network switches between the
 * good and the bad state, or each directed link does so independently.
 */
export const loss = defineFault<typeof params, LossState>({
  ...networkWide,
  params,
  init: (host, values) => ({
    networkWide: networkWide.init(host, values),
    seed: values.eachLink ? host.dice.uint32() : 0,
    links: new Map(),
  }),
  begin(state, host, values) {
    if (!values.eachLink) networkWide.begin?.(state.networkWide, host, values);
  },
  wake: (state, host, values, agent, timer, value) =>
    networkWide.wake?.(state.networkWide, host, values, agent, timer, value),

  // With bursts per link, the kernel asks `letsArrive` about every message.
  heedsMessages: ({ eachLink }) => eachLink,
  letsArrive(state, host, values, from, to) {
    const lossValues = values as unknown as Values;
    const isDropped =
      isInBurst(state, lossValues, from * host.n + to, host.now) && host.dice.flip(lossValues.share);
    return !isDropped;
  },
}) as unknown as Fault;

/**
 * Whether a link is in the bad state at `now`. The link's state is advanced lazily from its own random
 * stream, so bursts do not depend on the traffic and every design gets the same ones.
 */
function isInBurst({ links, seed }: LossState, values: Values, key: number, now: number): boolean {
  let link = links.get(key);
  if (link === undefined) {
    const dice = new Chance(seed, String(key));
    link = {
      isBad: false,
      nextChangeAt: sampleFirstDelay({ dice, now: 0 }, values),
      generatorState: dice.words,
    };
    links.set(key, link);
  }
  if (now < link.nextChangeAt) return link.isBad;
  // State must be plain data, so a link stores only its generator's words. A new generator advances them in place.
  const dice = new Chance(seed, '');
  dice.words = link.generatorState;
  while (link.nextChangeAt <= now) {
    const clock = { dice, now: link.nextChangeAt };
    link.isBad = !link.isBad && !hasScheduleEnded(clock, values);
    link.nextChangeAt += link.isBad ? sampleFaultDuration(clock, values) : sampleInterval(clock, values);
  }
  return link.isBad;
}
