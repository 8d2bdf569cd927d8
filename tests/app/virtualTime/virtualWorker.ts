import { expose } from 'comlink';
import { type EngineRole, services } from '../../../src/worker/services.ts';
import { chooseModule } from '../../../src/worker/playground/chooseModule.ts';
import { describeNewGraph } from '../../../src/worker/playground/newGraph.ts';
import { findSameResults } from '../../../src/worker/playground/sameResults.ts';
import { scenarioService } from '../../../src/worker/studies/scenarioService.ts';
import { StudyThread } from '../../../src/worker/studies/thread.ts';
import type { EventLoop } from './eventLoop.ts';

/** Without the `import()` that a real worker first awaits, which would take real time and so make a seed unrepeatable. */
const loadedServices = {
  ...services,
  editor: () => ({ chooseModule, describeNewGraph, findSameResults }),
  studies: () => new StudyThread(),
  scenarios: () => scenarioService,
};

/** In milliseconds. */
interface WorkerTiming {
  startup: number;
  /** The engine reads the clock as it works, so charging for each reading makes time pass with the work done. */
  perClockReading: number;
  drawLatency: () => number;
}

/** A real engine service behind Comlink. It handles one message at a time, and its work takes virtual time. */
export class VirtualWorker extends EventTarget {
  /** The worker whose code is being executed. */
  private static running: VirtualWorker | undefined;

  /** These must replace Node's own, since the services read the time and yield through them. */
  static readonly globals = {
    performance: { now: (): number => VirtualWorker.running?.readClock() ?? 0 },
    MessageChannel: class {
      readonly port1 = { onmessage() {}, close() {} };
      readonly port2 = { postMessage: () => VirtualWorker.running?.yieldTo(() => this.port1.onmessage()) };
    },
  };

  readonly role: EngineRole;
  /** The ids of the runs that the page has opened and not closed. */
  readonly openRuns = new Set<unknown>();
  /** The methods that the page has called, in order. */
  readonly calls: (string | undefined)[] = [];
  isTerminated = false;
  /** The worker fails instead of running its next task, and so leaves a call unanswered. */
  failsAtWork = false;
  private readonly loop: EventLoop;
  private readonly timing: WorkerTiming;
  private readonly scope = new EventTarget();
  /** The first task is scheduled or running. */
  private readonly inbox: (() => void)[] = [];
  private busyUntil: number;
  /** Messages keep their order in each direction. */
  private readonly lastArrival = { request: 0, answer: 0 };

  constructor(role: EngineRole, loop: EventLoop, timing: WorkerTiming) {
    super();
    this.role = role;
    this.loop = loop;
    this.timing = timing;
    this.busyUntil = loop.now + timing.startup;
    const postMessage = (data: unknown): void =>
      this.transmit('answer', this.busyUntil, data, (event) => this.dispatchEvent(event));
    expose(loadedServices[role](), Object.assign(this.scope, { postMessage }));
  }

  postMessage(data: { path?: string[]; argumentList?: { value: unknown }[] }): void {
    const [method, id] = [data.path?.[0], data.argumentList?.at(0)?.value];
    this.calls.push(method);
    if (method === 'open') this.openRuns.add(id);
    if (method === 'close') this.openRuns.delete(id);
    this.transmit('request', this.loop.now, data, (event) =>
      this.enqueue(() => this.scope.dispatchEvent(event)),
    );
  }

  terminate(): void {
    this.isTerminated = true;
  }

  fail(): void {
    this.terminate();
    this.dispatchEvent(Object.assign(new Event('error'), { message: 'out of memory' }));
  }

  private readClock(): number {
    this.busyUntil += this.timing.perClockReading;
    return this.busyUntil;
  }

  private yieldTo(task: () => void): void {
    this.loop.schedule(this.busyUntil, () => this.enqueue(task));
  }

  private transmit(
    direction: 'request' | 'answer',
    sentAt: number,
    data: unknown,
    deliver: (event: Event) => void,
  ): void {
    const event = Object.assign(new Event('message'), { data: structuredClone(data) });
    this.lastArrival[direction] = Math.max(this.lastArrival[direction], sentAt + this.timing.drawLatency());
    this.loop.schedule(this.lastArrival[direction], () => {
      if (!this.isTerminated) deliver(event);
    });
  }

  private enqueue(task: () => void): void {
    this.inbox.push(task);
    if (this.inbox.length === 1) this.scheduleFirstTask();
  }

  private scheduleFirstTask(): void {
    const run = (): void => {
      VirtualWorker.running = this;
      this.busyUntil = this.loop.now;
      if (this.isTerminated) return;
      if (this.failsAtWork) this.loop.schedule(this.loop.now, () => this.isTerminated || this.fail());
      else this.inbox[0]();
    };
    this.loop.schedule(this.busyUntil, run, () => {
      VirtualWorker.running = undefined;
      this.inbox.shift();
      if (this.inbox.length > 0) this.scheduleFirstTask();
    });
  }
}
