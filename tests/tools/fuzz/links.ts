import { longTextsIn } from '../../../src/document/links/longTexts.ts';
import { formatQuestionLink, initialQuestionState } from '../../../src/document/links/questionLink.ts';
import { resolveQuestionLink } from '../../../src/document/links/readQuestion.ts';
import { parseScenario } from '../../../src/engine/scenario/parse.ts';
import { patched } from '../../../src/analysis/studies/patched.ts';
import { questions } from '../../../src/content/questions/index.ts';
import { baseScenario, settingPatch } from '../../../src/content/questions/setting.ts';
import { isReadable, type Fuzzer, formatError } from './fuzzer.ts';
import { mutateText } from './mutate.ts';
import { Random } from './random.ts';

const changes = {
  'environment.steps': 20,
  'faults.0.id': 'crash',
  'topology.id': 'given',
  'topology.graph': '1 2',
};
const command = 'hand=slow_from_1_to_2_value_10_at_2.5';

/** A damaged question link opens or gets a readable error, and what it opens survives a round trip. */
export const links: Fuzzer = {
  description: 'corrupted links',
  maxCpuMs: 200,
  runCase(seed) {
    const random = new Random(seed);
    const state = initialQuestionState(random.pick(questions));
    const setting = { ...state.setting, ...(random.chance(0.5) && { changes }) };
    const link = mutateText(
      `${formatQuestionLink({ ...state, setting, view: 'map', metric: 'spent' })}&${command}`,
      random,
    );
    try {
      const resolved = resolveQuestionLink(link);
      if (!resolved) return null;
      const parsed = parseScenario(
        patched(
          baseScenario(resolved.question, resolved.setting),
          settingPatch(resolved.question, resolved.setting),
        ),
      );
      const messages = [
        ...resolved.problems,
        ...(parsed.ok ? [] : parsed.problems.map(({ message }) => message)),
      ];
      const unreadable = messages.find((message) => !isReadable(message));
      if (unreadable) return `${link}\n  unclear error: ${unreadable}`;
      if (Object.keys(Object.prototype).length > 0) return `${link}\n  modifies Object.prototype`;
      const written = formatQuestionLink(resolved);
      // A link holds only a reference to a long text, which the page stores beside it.
      const reread = resolveQuestionLink(written, longTextsIn(resolved.setting));
      const isStable = reread?.problems.length === 0 && formatQuestionLink(reread) === written;
      return isStable ? null : `${link}\n  is written as ${written}, which reads differently`;
    } catch (error) {
      return `${link}\n  ${formatError(error)}`;
    }
  },
};
