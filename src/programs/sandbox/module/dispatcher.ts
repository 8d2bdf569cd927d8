/**
 * Connects the simulation (the host) with a user's program in the sandbox (the guest). For each event it calls the
 * guest, and then applies the effects that the handler recorded, such as sent messages.
 */
import { formatRounded } from '../../../engine/contract/format.ts';
import type { Host } from '../../../engine/contract/host.ts';
import type { Detail } from '../../../engine/contract/inspection.ts';
import type { Value } from '../../../engine/contract/params.ts';
import { PROGRAM_ERROR } from '../../../engine/contract/program.ts';
import { maxEventsWithoutDelay } from '../../limits.ts';
import { type Boot, type Configuration, EFFECT, EVENT, type HookName, HOOKS } from '../abi.ts';
import { type Effect, type GuestEvent, parsePair, sendEvent, toLine } from '../exchange.ts';
import { ProgramError } from '../programError.ts';
import { applyCommonEffect } from './effects.ts';
import type { CompiledProgram, ProgramState } from './state.ts';

/**
 * The sandbox polls for interrupts at a fixed number of interpreter steps. Those take about as long as 100 events of
 * the simulation, and `host.worked` counts 10,000 units as one event.
 */
const WORK_PER_POLL = 1_000_000;

/** Applies an effect of one family. `event` is what the agent was handling. */
export type EffectHandler<S> = (state: S, host: Host, effect: Effect, event: GuestEvent) => void;

/** Seeds `me.random` for one event. */
type SeedSource<S> = (state: S, host: Host, agent: number) => number;

const drawFromAgent: SeedSource<unknown> = (_state, host, agent) => host.chance.at(agent).uint32() | 0;

/** Passes a run's events to the guest. Effects apply after the handler has returned, so it is never re-entered. */
export class Dispatcher<S extends ProgramState> {
  readonly program: CompiledProgram;
  private readonly applyEffect: EffectHandler<S>;
  private readonly drawSeed: SeedSource<S>;

  constructor(
    program: CompiledProgram,
    applyEffect: EffectHandler<S>,
    drawSeed: SeedSource<S> = drawFromAgent,
  ) {
    this.drawSeed = drawSeed;
    this.program = program;
    this.applyEffect = applyEffect;
  }

  /** A failure stops the run like a violated invariant, so that it can be inspected and rewound. */
  dispatch(state: S, host: Host, event: GuestEvent): void {
    if (state.hasFailed) return;
    const { program } = this;
    const { agent } = event;
    try {
      const seed = event.event === EVENT.configure ? 0 : this.drawSeed(state, host, agent);
      program.onEnter();
      const effects = sendEvent(program.machine, state, event, host.now, seed);
      if (program.machine.polls > 0) host.worked(program.machine.polls * WORK_PER_POLL);
      for (const effect of effects)
        if (!applyCommonEffect(program, state, host, agent, effect))
          this.applyEffect(state, host, effect, event);
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      this.fail(state, host, agent, error.message);
    }
  }

  /** Calls a single handler, if the program has it. `values` is the JSON of its arguments, separated by commas. */
  callHook(state: S, host: Host, agent: number, name: HookName, values: string): void {
    if (this.program.handlers.has(name))
      this.dispatch(state, host, {
        event: EVENT.hook,
        agent,
        index: HOOKS.indexOf(name),
        text: `[${values}]`,
      });
  }

  configure(state: S, host: Host, values: Record<string, Value>): void {
    const { names, params } = this.program;
    const configuration: Configuration = {
      n: host.n,
      actions: host.play?.actionCount() ?? 0,
      params: Object.fromEntries(Object.keys(params).map((key) => [key, values[key]])),
      names,
    };
    this.dispatch(state, host, { event: EVENT.configure, agent: 0, text: JSON.stringify(configuration) });
  }

  /** Starts or restarts an agent's program. `input` becomes `me.input`, and `keepsDisk` preserves `me.disk`. */
  boot(state: S, host: Host, agent: number, { input, keepsDisk }: Omit<Boot, 'links'>): void {
    const { complete, targets, offsets } = host.graph;
    const links = complete ? null : [...targets.subarray(offsets[agent], offsets[agent + 1])];
    const boot: Boot = { input, links, keepsDisk };
    state.colours[agent] = -1;
    this.dispatch(state, host, { event: EVENT.boot, agent, text: JSON.stringify(boot) });
  }

  /** Stops a run in which time no longer advances. */
  countUndelayedEvent(state: S, host: Host, agent: number): void {
    state.eventsAtInstant = host.now === state.instant ? state.eventsAtInstant + 1 : 1;
    state.instant = host.now;
    if (state.eventsAtInstant > maxEventsWithoutDelay(host.n))
      this.fail(
        state,
        host,
        agent,
        'Time has stopped advancing. Does a timer keep restarting with no delay?',
      );
  }

  /** `me.state` and `me.disk`. It reads a copy of the guest's memory, so that not even a getter can change the run. */
  inspect(state: S, host: Host, agent: number): Detail[] {
    const { machine } = this.program;
    machine.flush(state);
    this.program.onEnter();
    try {
      return sendEvent(machine, { image: state.image }, { event: EVENT.inspect, agent }, host.now, 0)
        .filter(({ kind }) => kind === EFFECT.detail)
        .map(({ text }) => parsePair(text).map(toLine))
        .map(([label, value]) => ({ label, value }));
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      return [{ label: 'State', value: error.message }];
    }
  }

  private fail(state: S, host: Host, agent: number, problem: string): void {
    state.hasFailed = true;
    host.violate(PROGRAM_ERROR, `${problem} (agent ${agent} at ${formatRounded(host.now, 3)} s)`);
  }
}
