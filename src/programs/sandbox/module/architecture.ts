/** A program that assigns a team's steps. Everything else is the centralized architecture, with its parameters. */
import type { Architecture } from '../../../engine/contract/architecture.ts';
import type { Host } from '../../../engine/contract/host.ts';
import type { Params, ValuesOf } from '../../../engine/contract/params.ts';
import type { ProgramModule } from '../../../engine/contract/program.ts';
import { centralized } from '../../../engine/modules/architectures/teams/centralized.ts';
import type { AssignmentRule } from '../../../engine/modules/architectures/teams/shared/allocation.ts';
import type { TeamState } from '../../../engine/modules/architectures/teams/shared/defineTeam.ts';
import { EFFECT, EVENT } from '../abi.ts';
import type { ReservedNames } from '../declaration.ts';
import { ProgramError } from '../programError.ts';
import { createCommonModule } from './common.ts';
import { Dispatcher, type EffectHandler } from './dispatcher.ts';
import { type CompiledProgram, createProgramState, type ProgramState } from './state.ts';

interface ArchitectureState extends TeamState, ProgramState {
  /** The workers on offer in the current call of `assign`, and the one chosen or -1. */
  candidates: number[];
  chosen: number;
  programCalls: number;
}

type TeamModule = Architecture<Params, ArchitectureState>;

/** The program runs once for the whole team, and is shown as part of this agent. */
const OWNER = 0;

const team = centralized as unknown as TeamModule;
// Only the built-in allocations make routing errors, so a program may use that name for its own parameter.
const { misrouting: _misrouting, ...readParams } = team.params;
// The program replaces these two parameters, which choose the built-in way to assign steps.
const { giving: _giving, dividesChains: _dividesChains, ...teamParams } = readParams;

export const ARCHITECTURE_NAMES: ReservedNames = {
  params: [...Object.keys(readParams), 'assign'],
  metrics: team.metrics?.map(({ id }) => id) ?? [],
};

const applyEffect: EffectHandler<ArchitectureState> = (state, _host, { kind, a: worker }) => {
  if (kind !== EFFECT.action) return;
  if (!state.candidates.includes(worker))
    throw new ProgramError(`assign returned ${worker}; expected the id of a worker.`);
  state.chosen = worker;
};

/**
 * The seed for one call of the program: a hash of the run's seed and the number of calls. It draws nothing from the
 * team's random streams, so the team meets the same random events as with a built-in rule.
 */
const drawSeed = (state: ArchitectureState, host: Host): number =>
  Math.imul(++state.programCalls, 0x9e3779b1) ^ Math.imul(host.seed | 0, 0x85ebca6b);

export function createArchitecture(program: CompiledProgram): ProgramModule<ArchitectureState> & TeamModule {
  const dispatcher = new Dispatcher(program, applyEffect, drawSeed);
  const { id, label, source, params, metrics, goals, sliders, describeUnmetGoal, readLog, flush } =
    createCommonModule(dispatcher);

  /** The parameter values for the centralized architecture, with a rule that asks the program for each assignment. */
  function withRule(state: ArchitectureState, host: Host, values: ValuesOf<Params>): ValuesOf<Params> {
    const assign: AssignmentRule = (step, workers) => {
      state.candidates = workers.map((worker) => worker.id);
      state.chosen = -1;
      dispatcher.dispatch(state, host, {
        event: EVENT.assign,
        agent: OWNER,
        text: JSON.stringify([step, workers]),
      });
      // The program's answer came back as an effect, which `applyEffect` has stored.
      return state.chosen;
    };
    // The team still reads the two replaced parameters, so they are fixed: first available worker, undivided chains.
    return Object.assign({}, values, { giving: 'turn', dividesChains: false, assign });
  }

  return {
    ...team,
    ...{ id, label, source, goals, sliders, describeUnmetGoal, readLog, flush },
    summary: 'An orchestrator assigns steps to workers with the program in the Code tab.',
    params: { ...params, ...teamParams },
    metrics: [...(team.metrics ?? []), ...metrics],
    init: (host, values) => ({
      ...(team.init(host, values) as TeamState),
      ...createProgramState(program, host),
      candidates: [],
      chosen: -1,
      programCalls: 0,
    }),
    // The environment may offer its first task before this layer starts, so the program starts on demand.
    offered(state, host, values, task) {
      if (state.programCalls === 0) {
        dispatcher.configure(state, host, values);
        dispatcher.boot(state, host, OWNER, { input: 0, keepsDisk: false });
      }
      return team.offered?.(state, host, withRule(state, host, values), task);
    },
    onTimer: (state, host, values, ...timer) =>
      team.onTimer?.(state, host, withRule(state, host, values), ...timer),
    crash: (state, host, values, agent) => team.crash?.(state, host, withRule(state, host, values), agent),
    restart: (state, host, values, ...rest) =>
      team.restart?.(state, host, withRule(state, host, values), ...rest),
    changed(state, host, values, key) {
      team.changed?.(state, host, values, key);
      dispatcher.configure(state, host, values);
    },
    inspect: (state, host, values, agent) => [
      ...(agent === OWNER ? dispatcher.inspect(state, host, OWNER) : []),
      ...(team.inspect?.(state, host, values, agent) ?? []),
    ],
  };
}
