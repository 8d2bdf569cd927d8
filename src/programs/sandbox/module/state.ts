/** The state of a user's program outside its sandbox. An image is a copy of the sandbox's memory (see `machine.ts`). */
import type { Host } from '../../../engine/contract/host.ts';
import type { LogLine } from '../../../engine/contract/program.ts';
import { LIMITS } from '../../limits.ts';
import type { Declaration } from '../declaration.ts';
import type { Image, ImageOwner, Machine } from '../machine.ts';

/** A compiled program. All its runs share it. */
export interface CompiledProgram extends Declaration {
  machine: Machine;
  /** The memory before any agent has started. */
  image: Image | null;
  /** The members of `me` that the source mentions. */
  members: ReadonlySet<string>;
  /** Called before each entry into the sandbox. */
  onEnter(): void;
}

/** What all families have in common. The agents' own variables are in the image. */
export interface ProgramState extends ImageOwner {
  hasFailed: boolean;
  /** -1 until an agent sets its colour. */
  colours: Int8Array;
  /** The longest delay of each timer. */
  timerSeconds: Float64Array;
  /** The total of `me.count` for each declared metric. */
  counts: Float64Array;
  /** When each metric last changed, or NaN. */
  countedAt: Float64Array;
  log: LogLine[];
  /** In characters. It bounds the memory of the messages in flight. */
  longestBody: number;
  /** To detect that time has stopped: the latest time with a timer or an undelayed message, and how many it has had. */
  instant: number;
  eventsAtInstant: number;
}

export function createProgramState({ image, names }: CompiledProgram, host: Host): ProgramState {
  const { n } = host;
  if (n > LIMITS.agents)
    throw new RangeError(`agents: ${n}; expected at most ${LIMITS.agents} with a program`);
  return {
    image,
    hasFailed: false,
    colours: new Int8Array(n).fill(-1),
    timerSeconds: new Float64Array(names.onTimer.length),
    counts: new Float64Array(names.metrics.length),
    countedAt: new Float64Array(names.metrics.length).fill(NaN),
    log: [],
    longestBody: 0,
    instant: 0,
    eventsAtInstant: 0,
  };
}
