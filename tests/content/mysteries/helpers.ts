import { executeRun } from '../../../src/analysis/studies/executeRun.ts';
import { LiveData } from '../../../src/app/session/liveData.ts';
import {
  type Case,
  type Cause,
  drawCase,
  figureStudy,
  type Mystery,
  scenarioOfCase,
  sealInside,
} from '../../../src/content/mysteries/mystery.ts';
import { atOnce } from '../../../src/engine/contract/resumable.ts';
import type { Scenario } from '../../../src/engine/contract/scenario.ts';
import type { CurrentState } from '../../../src/engine/contract/session.ts';
import { SessionService } from '../../../src/worker/session/service.ts';

/** The cases of the first seeds that have this cause. */
export function casesOf(mystery: Mystery, cause: Cause, count: number): Case[] {
  const cases: Case[] = [];
  for (let seed = 0; cases.length < count; seed++) {
    const drawn = drawCase(mystery, seed);
    if (drawn.cause === cause) cases.push(drawn);
  }
  return cases;
}

export const sealedScenario = (drawn: Case, agents?: number): Scenario =>
  sealInside(drawn.mystery.scenario, scenarioOfCase(drawn, agents));

/** The figure of an unsealed scenario. */
export function figureOf(mystery: Mystery, scenario: Scenario): number {
  const study = figureStudy(mystery, scenario);
  let sum = 0;
  for (let run = 0; run < study.seeds; run++) {
    const row = atOnce(executeRun(study, { design: 'system', values: {}, run, seed: scenario.seed + run }));
    sum += row.measures[mystery.figure.metric];
  }
  return sum / study.seeds;
}

/** Even moments in the first 50 seconds for which a student watches a mystery play. */
export const glanceTimes = ({ view: { start = 0, pace = 1 } }: Mystery, count: number): number[] =>
  Array.from({ length: count }, (_, i) => start + (50 * pace * (i + 1)) / count);

/** Opens a scenario as the page does, and seeks to each time in turn. Returns all that the page then has. */
export async function watch(scenario: Scenario, times: readonly number[], isMinimal = false) {
  const service = new SessionService();
  const opened = await service.open(1, { scenario, commands: [] }, { horizon: times.at(-1), isMinimal });
  const data = new LiveData(structuredClone(opened.recording));
  data.apply(structuredClone(opened.update));
  const updates = [opened.update];
  const states: CurrentState[] = [];
  for (const [index, time] of times.entries()) {
    const agent = index % scenario.agents;
    do {
      const update = await service.seek(1, {
        time,
        playing: false,
        focus: agent,
        selected: { kind: 'agent', agent },
      });
      updates.push(update);
      data.apply(structuredClone(update));
    } while (updates.at(-1)!.time < time);
    states.push(updates.at(-1)!.current!);
  }
  return { service, opened, updates, states, data };
}
