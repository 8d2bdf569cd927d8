/**
 * Decides for the adversary which of a trial's messages are lost, late or duplicated. `strategy.ts` describes the
 * sources of these faults: rules per message type, a bridge between two majorities, limited broadcasts and noise.
 */
import type { Message } from '../../engine/kernel/transport/message.ts';
import type { Chance } from '../../engine/math/chance.ts';
import { drawLateness, drawMessageFault, drawMessageRule, drawReach } from './strategyDraws.ts';
import type { MessageFault, MessageRule, Strategy } from './strategy.ts';

/** `time` is when the message is due, and `value` is the hash of its body. */
export type SentMessage = Pick<Message, 'from' | 'to' | 'time' | 'serial' | 'value'> & { type: number };

/** A bridge divides the agents into two majorities, left and right, which share as few agents as possible. */
type Side = 'left' | 'right' | 'both';

/** The cached value, which may be null, or else a new one from `create`. */
export function remember<K, V>(cache: Map<K, V>, key: K, create: () => V): V {
  if (!cache.has(key)) cache.set(key, create());
  return cache.get(key) as V;
}

export class MessageFaults {
  /** When the current phase ends. Within a phase, a bad link stays bad, and a repeated broadcast reaches the same agents. */
  phaseEnd = 0;
  private readonly strategy: Strategy;
  private readonly agents: number;
  private readonly chance: Chance;
  private readonly drawTimeout: () => number;
  /** By agent. */
  private readonly sides: Side[];
  /** By message type. */
  private readonly rules = new Map<number, MessageRule | null>();
  /** What `drawInScope` has drawn in this phase. */
  private readonly linkFaults = new Map<string, MessageFault | null>();
  /** By type, sender and body: the fault for each receiver. */
  private readonly broadcastFaults = new Map<string, (MessageFault | null)[]>();

  constructor(strategy: Strategy, agents: number, chance: Chance, drawTimeout: () => number) {
    this.strategy = strategy;
    this.agents = agents;
    this.chance = chance;
    this.drawTimeout = drawTimeout;
    // Each side gets the largest minority. The one or two agents that remain are the bridge.
    const minority = strategy.hasBridge ? (agents - 1) >> 1 : 0;
    this.sides = [...chance.permutation(agents)].map((place) => {
      if (place < minority) return 'left';
      return place >= agents - minority ? 'right' : 'both';
    });
  }

  /** The fault, if any, of each message of one type that an agent has sent in one event. */
  choose(messages: readonly SentMessage[], now: number): (MessageFault | null)[] {
    const { strategy } = this;
    if (now >= this.phaseEnd) this.startPhase(now);
    const [{ type, from, to, value }] = messages;
    const isBroadcast = messages.some((message) => message.to !== to);
    const limits =
      isBroadcast && strategy.limitsBroadcasts
        ? remember(this.broadcastFaults, `${type} ${from} ${value}`, () => this.limitBroadcast(messages))
        : null;
    const rule = remember(this.rules, type, () => drawMessageRule(strategy, type));
    // The first source that gives a fault wins. A limited broadcast gets no noise.
    return messages.map(
      (message) =>
        this.applyRule(rule, message) ??
        this.applyBridge(message) ??
        this.applyRule(isBroadcast ? null : strategy.replyRule, message) ??
        (limits ? limits[message.to] : this.applyNoise(message)),
    );
  }

  /** Whether an agent belongs to both majorities. Without a bridge, every agent does. */
  isInBothMajorities(agent: number): boolean {
    return this.sides[agent] === 'both';
  }

  /** A phase lasts from half to one and a half times the strategy's mean. */
  private startPhase(now: number): void {
    this.phaseEnd = now + this.strategy.phaseTimeouts * this.drawTimeout() * (0.5 + this.chance.uniform());
    this.linkFaults.clear();
    this.broadcastFaults.clear();
  }

  /** A message between the two sides of a bridge does not arrive before the faults end. */
  private applyBridge({ from, to }: SentMessage): MessageFault | null {
    const { sides } = this;
    const areOpposite = sides[from] !== 'both' && sides[to] !== 'both' && sides[from] !== sides[to];
    const lateness = areOpposite ? drawLateness(this.strategy, this.chance) : null;
    return lateness && { ...lateness, arrival: 'end' };
  }

  /** The fault for each agent, by its id. It is null for the random agents that the broadcast reaches in time. */
  private limitBroadcast(messages: readonly SentMessage[]): (MessageFault | null)[] {
    const { strategy, chance, agents } = this;
    const [{ type, from }] = messages;
    const order = [...chance.permutation(agents)];
    // A sender that sends itself no copy still counts its own vote, so it goes first among the agents reached.
    if (!messages.some(({ to }) => to === from)) order.unshift(...order.splice(order.indexOf(from), 1));
    const reached = order.slice(0, drawReach(strategy, type, agents, chance));
    return order.map((_, agent) => (reached.includes(agent) ? null : drawLateness(strategy, chance)));
  }

  private applyRule(rule: MessageRule | null, message: SentMessage): MessageFault | null {
    if (!rule) return null;
    const draw = (): MessageFault | null => (this.chance.flip(rule.probability) ? rule : null);
    return this.drawInScope(message.type, rule.scope, message, draw);
  }

  private applyNoise(message: SentMessage): MessageFault | null {
    const { strategy, chance } = this;
    return this.drawInScope('noise', strategy.noiseScope, message, () =>
      chance.flip(strategy.noise) ? drawMessageFault(strategy, chance) : null,
    );
  }

  /** Calls `draw` for each message, or once per phase for a link or receiver. `owner` keeps the rules apart. */
  private drawInScope(
    owner: number | string,
    scope: MessageRule['scope'],
    { from, to }: SentMessage,
    draw: () => MessageFault | null,
  ): MessageFault | null {
    if (scope === 'message') return draw();
    const key = scope === 'link' ? `${owner} ${from} ${to}` : `${owner} ${to}`;
    return remember(this.linkFaults, key, draw);
  }
}
