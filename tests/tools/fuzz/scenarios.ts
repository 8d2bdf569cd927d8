import type { Command } from '../../../src/engine/contract/command.ts';
import { openWorld } from '../../../src/engine/open.ts';
import { parseScenario } from '../../../src/engine/scenario/parse.ts';
import { plan } from '../../../src/analysis/studies/plan.ts';
import type { Study } from '../../../src/analysis/studies/study.ts';
import { questions } from '../../../src/content/questions/index.ts';
import { questionStudy } from '../../../src/content/questions/study.ts';
import { defaultSetting } from '../../../src/content/questions/setting.ts';
import { isReadable, type Fuzzer, formatError } from './fuzzer.ts';
import { mutateJson } from './mutate.ts';
import { Random } from './random.ts';

const questionScenarios = questions.map(({ scenario }) => scenario);
const smallScenario = { ...questions[0].scenario, agents: 4 };
const commands: readonly Command[] = [
  { time: 1, do: 'crash', agent: 2 },
  { time: 1, do: 'slow', from: 0, to: 1, value: 3 },
  { time: 2, do: 'partition', groups: [0, 0, 1, 1] },
  { time: 2, do: 'set', path: 'network.loss', value: 0.5 },
  { time: 3, do: 'place', cell: 3, value: 'wall' },
];

/**
 * Returns null if the action succeeds or throws a readable RangeError, and otherwise describes the failure.
 */
function checkHandled(input: unknown, action: () => void): string | null {
  try {
    action();
    return null;
  } catch (error) {
    if (error instanceof RangeError && isReadable(error.message)) return null;
    return `${JSON.stringify(input)}\n  ${formatError(error)}`;
  }
}

export const scenarios: Fuzzer = {
  description: 'scenarios, commands and studies with fields of the wrong type',
  maxCpuMs: 200,
  runCase(seed) {
    const random = new Random(seed);
    if (random.chance(0.3)) {
      const command = mutateJson(random.pick(commands), random) as Command;
      return checkHandled(command, () => openWorld(smallScenario, [command]));
    }
    if (random.chance(0.3)) {
      const study = mutateJson(questionStudy(questions[0], defaultSetting(questions[0])), random) as Study;
      return checkHandled(study, () => plan(study));
    }
    const scenario = mutateJson(random.pick(questionScenarios), random);
    return checkHandled(scenario, () => {
      const parsed = parseScenario(scenario);
      if (!parsed.ok) throw new RangeError(parsed.problems.map(({ message }) => message).join('\n'));
    });
  },
};
