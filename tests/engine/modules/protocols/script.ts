/**
 * Steps through a protocol by hand: no message arrives and no timer fires unless the test says so. Each step returns
 * its effects as text, in the order messages, timers, reports: "vote to 0,2 (24 B); retry in 3; commits 0".
 */
import { expect } from 'vitest';
import { atOnce, type Resumable } from '../../../../src/engine/contract/resumable.ts';
import { type OpenLayer, openLayer } from '../../../helpers/layers.ts';

interface HeldMessage {
  id: string;
  from: number;
  to: number;
  value?: number;
  payload?: unknown;
  bytes?: number;
}

export class Script<S> {
  readonly layer: OpenLayer<S>;
  readonly state: S;
  readonly sent: HeldMessage[] = [];
  private readonly timers = new Map<string, string>();
  private readonly timerValues = new Map<string, number>();
  private reports: string[] = [];

  /** The graph is complete. The latency is 1 s, so a timeout of 16 message delays reads "in 16". */
  constructor(protocol: object, agents: number) {
    this.layer = openLayer<S>('protocol', {
      agents,
      protocol,
      network: { id: 'constant', meanSeconds: 1 },
      environment: { id: 'facts', updates: false, bytes: 100 },
    });
    this.state = this.layer.state;
    const { host, module } = this.layer;
    const { messages = [], timers = [] } = module;
    host.send = host.route = (from, to, kind, value, payload, bytes) =>
      void this.sent.push({ id: messages[kind].id, from, to, value, payload, bytes });
    host.sendAround = (from, but, ...message) => {
      for (let to = 0; to < agents; to++) if (to !== from && to !== but) host.send(from, to, ...message);
    };
    host.after = (agent, timer, seconds, value = 0) => {
      this.timers.set(timers[timer], `in ${Number(seconds.toFixed(6))}`);
      this.timerValues.set(`${agent} ${timers[timer]}`, value);
    };
    host.cancel = (_agent, timer) => void this.timers.set(timers[timer], 'off');
    host.committed = (_agent, index) => void this.reports.push(`commits ${index}`);
    host.note = (kind) => void this.reports.push(`notes ${kind}`);
    host.violate = (invariant) => void this.reports.push(`violates ${invariant}`);
  }

  at(time: number): this {
    this.layer.world.now = time;
    return this;
  }

  /** The latest message of a kind, optionally between two given agents. */
  last(id: string, from?: number, to?: number): HeldMessage {
    const message = this.sent.findLast(
      (one) => one.id === id && one.from === (from ?? one.from) && one.to === (to ?? one.to),
    );
    if (!message) throw new Error(`No "${id}" has been sent from ${from} to ${to}.`);
    return message;
  }

  /** Delivers the latest such message. A second call delivers a duplicate. */
  deliver(id: string, from: number, to: number): string {
    const { payload, value } = this.last(id, from, to);
    return this.receive(id, from, to, payload, value);
  }

  /** Delivers a message that the test has made up. */
  receive(id: string, from: number, to: number, payload?: unknown, value = 0): string {
    const { module, state, host, values } = this.layer;
    const kind = module.messages?.findIndex((one) => one.id === id) ?? -1;
    if (kind < 0) throw new Error(`There is no message "${id}".`);
    this.layer.world.sentAt = host.now;
    return this.step(() => module.receive?.(state, host, values, to, from, kind, value, payload));
  }

  /** Delivers the messages from index `first` on, and all that they cause, except to and from the `absent` agents. */
  flush(first: number, absent: number[] = []): void {
    for (let index = first; index < this.sent.length; index++) {
      const { id, from, to, payload, value } = this.sent[index];
      if (!absent.includes(from) && !absent.includes(to)) this.receive(id, from, to, payload, value);
    }
  }

  fire(name: string, agent: number): string {
    const { module, state, host, values } = this.layer;
    const timer = module.timers?.indexOf(name) ?? -1;
    if (timer < 0) throw new Error(`There is no timer "${name}".`);
    const value = this.timerValues.get(`${agent} ${name}`) ?? 0;
    return this.step(() => module.onTimer?.(state, host, values, agent, timer, value));
  }

  /** Submits a command of 100 bytes. */
  submit(agent: number, sequence = 0): string {
    const { module, state, host, values } = this.layer;
    return this.step(() => module.agree?.(state, host, values, agent, { client: 7, sequence, bytes: 100 }));
  }

  /** Creates an update of 100 bytes. */
  share(agent: number): string {
    const { module, state, host, values } = this.layer.world.layer('environment') ?? expect.unreachable();
    return this.step(() => module.inject?.(state, host, values, agent));
  }

  restart(agent: number, { wiped = false } = {}): string {
    this.layer.world.crash(agent);
    return this.step(() => this.layer.world.restart(agent, wiped));
  }

  metrics(): Record<string, unknown> {
    const { module, state, host, values } = this.layer;
    return Object.fromEntries(
      (module.metrics ?? []).map((metric) => {
        const value: number | Resumable<number> = metric.read(state, host, values);
        return [metric.id, typeof value === 'number' ? value : atOnce(value)];
      }),
    );
  }

  verdict(): string | undefined {
    const { module, state, host, values } = this.layer;
    return module.verdict?.(state, host, values)?.text;
  }

  step(act: () => void | Resumable): string {
    const { module, state, host, values } = this.layer;
    const first = this.sent.length;
    this.timers.clear();
    this.reports = [];
    const work = act();
    if (work) atOnce(work);
    module.check?.(state, host, values);
    const groups: (HeldMessage & { receivers: number[] })[] = [];
    for (const message of this.sent.slice(first)) {
      const group = groups.find(({ id, bytes }) => id === message.id && bytes === message.bytes);
      if (group) group.receivers.push(message.to);
      else groups.push({ ...message, receivers: [message.to] });
    }
    return [
      ...groups.map(
        ({ id, receivers, bytes = 0 }) =>
          `${id} to ${receivers.toSorted((a, b) => a - b).join()} (${bytes} B)`,
      ),
      ...Array.from(this.timers, (entry) => entry.join(' ')).sort(),
      ...this.reports,
    ].join('; ');
  }
}
