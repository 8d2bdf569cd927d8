/** Conformance checks for a module's actions, which a user can make a single agent take during a run. */
import type { ActionOffer } from '../../engine/contract/action.ts';
import type { Command } from '../../engine/contract/command.ts';
import type { Module } from '../../engine/contract/module.ts';
import type { Choice, Scenario } from '../../engine/contract/scenario.ts';
import { offerActions } from '../../engine/kernel/actions.ts';
import { save } from '../../engine/kernel/snapshot.ts';
import type { World } from '../../engine/kernel/world.ts';
import { type ConformanceCheck, expectSame, expectThat } from './check.ts';
import { type Family, scenarioWith } from './scenarios.ts';
import { fingerprint, MAX_WORK, openCheckedWorld, readOutputs, restoreWorld } from './worlds.ts';

/** Environments that give a family's modules work, tried before the base scenario's. */
const WORKLOADS: Partial<Record<Family, readonly Choice[]>> = {
  protocol: [{ id: 'records' }],
  architecture: [{ id: 'tasks' }],
  learner: [{ id: 'dataset' }, { id: 'matrix-game' }],
};
const AGENTS = 7;
/** Long enough for workloads whose steps take minutes. The work limit ends the others much sooner. */
const MAX_SECONDS = 3600;
/** The shares of a run at which an action is tried. */
const MOMENTS = [0, 0.001, 0.02, 0.11, 0.37];

/** A run of `until` seconds in which one action is taken. */
interface Trial {
  scenario: Scenario;
  until: number;
  command: Command;
}

/** A value for the action that differs from the agent's current one. */
function chooseValue({ value, current }: ActionOffer): Pick<Command, 'value'> {
  if (!value) return {};
  const options =
    value.kind === 'number' ? [value.min, value.max] : value.options.map((option) => option.value);
  return { value: options.find((option) => option !== current) };
}

/** Commands for an action, wherever it is available in a few small scenarios. */
function* findTrials(family: Family, id: string, action: string): Generator<Trial> {
  // Flooding sends nothing by itself, which leaves the work limit to the module.
  const quiet = family === 'protocol' ? {} : { protocol: { id: 'flooding' } };
  const base = { ...scenarioWith(family, id), ...quiet, agents: AGENTS, topology: { id: 'complete' } };
  for (const environment of [...(WORKLOADS[family] ?? []), base.environment]) {
    const scenario = { ...base, environment };
    // A first run finds how much simulated time the work limit allows.
    const probe = openCheckedWorld(scenario);
    probe.advance(MAX_SECONDS, MAX_WORK);
    const until = probe.now;
    const world = openCheckedWorld(scenario);
    for (const time of MOMENTS.map((share) => share * until)) {
      world.advance(time);
      for (let agent = 0; agent < world.n; agent++) {
        const offer = offerActions(world, agent).find((candidate) => candidate.id === action);
        if (offer)
          yield { scenario, until, command: { time, do: 'act', agent, action, ...chooseValue(offer) } };
      }
    }
  }
}

function runWith({ scenario, until }: Trial, command: Command): World {
  const world = openCheckedWorld(scenario, [command]);
  world.advance(until);
  return world;
}

const observe = (world: World): string => JSON.stringify([world.digest.toString(), readOutputs(world)]);

/**
 * Compares with a run that heals the intact network instead, which does nothing but counts as an event too.
 */
const hasEffect = (trial: Trial): boolean =>
  observe(runWith(trial, trial.command)) !==
  observe(runWith(trial, { time: trial.command.time, do: 'heal' }));

/** The run must be the same if the command is given live, after a rewind, or before a snapshot is restored. */
function checkReplay(trial: Trial): void {
  const { scenario, until, command } = trial;
  const expected = fingerprint(runWith(trial, command));
  const live = openCheckedWorld(scenario);
  live.advance(command.time);
  const before = save(live);
  live.addCommand(command);
  live.advance((command.time + until) / 2);
  const after = save(live);
  const rewound = restoreWorld(scenario, before);
  rewound.addCommand(command);
  for (const [name, world] of Object.entries({ live, rewound, restored: restoreWorld(scenario, after) })) {
    world.advance(until);
    expectSame(fingerprint(world), expected, `digest of the ${name} run with ${command.action}`);
  }
}

export const actionChecks: readonly ConformanceCheck[] = [
  {
    says: 'has actions that change the run, are deterministic and survive snapshots',
    check(family, entry) {
      for (const { id, apply, sets, injects } of (entry as Partial<Module>).actions ?? []) {
        // An action has its effect in exactly one of three ways. Only `apply` is the module's own code, and is tried.
        const effects = [apply, sets, injects].filter(Boolean).length;
        expectSame(effects, 1, `number of apply, sets and injects in action ${id}`);
        if (!apply) continue;
        const trials = [...findTrials(family, entry.id, id)];
        // An action may need a setting that these scenarios lack, or an earlier action.
        if (trials.length === 0) continue;
        const effective = trials.find(hasEffect);
        expectThat(
          effective !== undefined,
          `action ${id} changed no event, metric or channel; expected an effect`,
        );
        if (effective) checkReplay(effective);
      }
    },
  },
];
