/**
 * One inference server with continuous batching. While it reads a new prompt, every call pauses. Otherwise each step
 * gives every call one token, and takes longer the more calls there are.
 */
import { pow } from '../../../../math/power.ts';
import { createTimeQueue, dequeue, earliestTime, enqueue } from '../../../../math/timeQueue.ts';
import type { Values } from './params.ts';

/** With n calls, a step takes `stepMs` + `slowdownMs` · (n ^ `slowdownExponent` − 1). */
export type ServerLaw = Pick<
  Values,
  'prefillMs' | 'stepMs' | 'slowdownMs' | 'slowdownExponent' | 'measuredCalls'
>;

/** On published measurements, a law is unreliable beyond this multiple of the calls that it was fitted to. */
export const MAX_EXTRAPOLATION = 4;

/** Fitted to published latencies. The manual's page on workflows has the sources and the errors. */
const presets: Readonly<Record<string, ServerLaw | undefined>> = {
  b200: { prefillMs: 0.00893, stepMs: 2.53, slowdownMs: 1.04, slowdownExponent: 0.5, measuredCalls: 128 },
  h100: { prefillMs: 0.0773, stepMs: 10.5, slowdownMs: 0.638, slowdownExponent: 0.5, measuredCalls: 64 },
  spark: { prefillMs: 0.456, stepMs: 34.3, slowdownMs: 2.21, slowdownExponent: 0.5, measuredCalls: 32 },
  mac: { prefillMs: 0.384, stepMs: 8.18, slowdownMs: 9.23, slowdownExponent: 0.5, measuredCalls: 32 },
};

/** Undefined for a provider and for a custom server. Unlike those, a preset also decides how long a call takes alone. */
export const presetOf = ({ server }: Values): ServerLaw | undefined => presets[server];

/** Undefined if calls do not slow each other. */
export const serverOf = (values: Values): ServerLaw | undefined =>
  values.server === 'custom' ? values : presetOf(values);

/** The parameters that select a server with this law. */
export const serverValues = (law?: ServerLaw): Partial<Values> => (law ? { server: 'custom', ...law } : {});

export const stepSeconds = ({ stepMs, slowdownMs, slowdownExponent }: ServerLaw, calls: number): number =>
  (stepMs + slowdownMs * (pow(calls, slowdownExponent) - 1)) / 1000;

export interface Work {
  /** Tokens that the server reads and writes. */
  input: number;
  output: number;
  /** Spent outside the server, so that it delays no other call. */
  ownSeconds: number;
}

/**
 * Divides a call that takes `seconds` alone into tokens for the server and time of its own. On a custom server, any time
 * beyond what the tokens need is the call's own. On a preset, or if the call is quicker than its tokens allow, the tokens
 * are instead scaled so that the server needs exactly `seconds` for them.
 */
export function divideWork(values: Values, call: { input: number; output: number; seconds: number }): Work {
  const { prefillMs, stepMs } = serverOf(values) ?? { prefillMs: 0, stepMs: 0 };
  const { input, output, seconds } = call;
  const serverSeconds = (prefillMs * input + stepMs * output) / 1000;
  const hasOwnTime = serverSeconds === 0 || (serverSeconds <= seconds && !presetOf(values));
  if (hasOwnTime) return { input, output, ownSeconds: seconds - serverSeconds };
  return {
    input: (input * seconds) / serverSeconds,
    output: (output * seconds) / serverSeconds,
    ownSeconds: 0,
  };
}

/** Tracks when the calls in progress end. Time is counted in decoding steps, which all calls take together. */
export class Server {
  private readonly law: ServerLaw;
  /** The calls in progress. Each one's "time" in this queue is the value of `steps` at which it is complete. */
  private readonly calls = createTimeQueue();
  /** The decoding steps taken so far, including a fraction of the current one. */
  private steps = 0;
  /** The time in seconds up to which `steps` is counted. While a prompt is read, it is when decoding will resume. */
  private time = 0;

  constructor(law: ServerLaw) {
    this.law = law;
  }

  private get callCount(): number {
    return this.calls.times.length;
  }

  private secondsPerStep(): number {
    return stepSeconds(this.law, this.callCount);
  }

  /** Starts a call: brings `steps` up to date, and then pauses all calls while the prompt is read. */
  admit(call: number, { input, output }: Work, now: number): void {
    if (now > this.time) {
      if (this.callCount > 0 && this.secondsPerStep() > 0)
        this.steps += (now - this.time) / this.secondsPerStep();
      this.time = now;
    }
    this.time += (this.law.prefillMs * input) / 1000;
    enqueue(this.calls, this.steps + output, call);
  }

  /** When the next call is complete, unless another is admitted first. Infinity if the server is idle. */
  nextEnd(): number {
    if (this.callCount === 0) return Infinity;
    return this.time + Math.max(0, earliestTime(this.calls) - this.steps) * this.secondsPerStep();
  }

  /** Advances to `nextEnd`, and returns that call. */
  release(): number {
    this.time = this.nextEnd();
    this.steps = Math.max(this.steps, earliestTime(this.calls));
    return dequeue(this.calls);
  }
}
