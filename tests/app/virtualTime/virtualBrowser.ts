import type { EngineRole } from '../../../src/worker/services.ts';
import type { Random } from '../../tools/fuzz/random.ts';
import { EventLoop, type Task } from './eventLoop.ts';
import type { Machine } from './machine.ts';
import { VirtualWorker } from './virtualWorker.ts';

/** Browsers run a hidden page's timers once in this time. */
const HIDDEN_TIMER_MS = 1000;

/** One tab, whose frames, timers and workers run in virtual time. */
export class VirtualBrowser {
  readonly loop = new EventLoop();
  hertz: number;
  isHidden = false;
  private readonly machine: Machine;
  private readonly random: Random;
  private readonly startedWorkers: VirtualWorker[] = [];
  private readonly frameCallbacks = new Map<number, FrameRequestCallback>();
  private lastFrameId = 0;

  constructor(machine: Machine, random: Random) {
    this.machine = machine;
    this.random = random;
    this.hertz = machine.hertz;
    this.showFrame();
  }

  get workers(): VirtualWorker[] {
    return this.startedWorkers.filter(({ isTerminated }) => !isTerminated);
  }

  /** What the page's code sees in place of Node's globals. */
  createGlobals(): Record<string, unknown> {
    const { loop, machine, random, startedWorkers } = this;
    function Worker(_script: string, { name }: { name: EngineRole }): VirtualWorker {
      const worker = new VirtualWorker(name, loop, {
        startup: machine.workerStartupMs,
        perClockReading: machine.clockReadingMs,
        drawLatency: () => random.uniform() * machine.maxLatencyMs,
      });
      startedWorkers.push(worker);
      return worker;
    }
    return {
      Worker,
      // React looks for the focused element before each commit.
      window: { document: {}, HTMLIFrameElement: EventTarget, addEventListener() {} },
      addEventListener() {},
      location: new URL('file:///index.html'),
      navigator: { hardwareConcurrency: machine.cores, userAgent: '' },
      matchMedia: () => ({ matches: false }),
      performance: { now: () => loop.now },
      Date: class extends Date {
        static override now = (): number => loop.now;
      },
      setTimeout: (run: () => void, milliseconds = 0) => this.setTimeout(run, milliseconds),
      clearTimeout: (task?: Task) => loop.cancel(task),
      // React schedules its renders with this.
      setImmediate: (run: () => void) =>
        loop.schedule(loop.now + random.uniform() * machine.maxRenderDelayMs, run),
      requestAnimationFrame: (callback: FrameRequestCallback) => {
        this.frameCallbacks.set(++this.lastFrameId, callback);
        return this.lastFrameId;
      },
      cancelAnimationFrame: (id: number) => this.frameCallbacks.delete(id),
    };
  }

  private setTimeout(run: () => void, milliseconds: number): Task {
    const due = this.loop.now + milliseconds;
    return this.loop.schedule(this.isHidden ? Math.ceil(due / HIDDEN_TIMER_MS) * HIDDEN_TIMER_MS : due, run);
  }

  private showFrame(): void {
    const { loop, frameCallbacks, lastFrameId } = this;
    loop.schedule(loop.now + 1000 / this.hertz, () => this.showFrame());
    if (this.isHidden) return;
    for (const [id, callback] of frameCallbacks) {
      if (id > lastFrameId) break;
      frameCallbacks.delete(id);
      callback(loop.now);
    }
  }
}
