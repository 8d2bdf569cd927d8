import { formatTick } from '../../../analysis/studies/sweep/format.ts';
import { withQuestionSeed } from '../../../document/links/fragment.ts';
import { acceptedOptions, hasChanges } from '../../../content/questions/setting.ts';
import { usePlayground } from '../context.ts';
import { useSlidePart } from '../slideParts.ts';
import type { Experiment } from './store/experiment.ts';
import { isAsAsked } from './store/guesses.ts';

/** A question's slide has its controls under their own names, and its own short link while that restores the page. */
export function useSlideFooter({ question, setting }: Experiment): void {
  const { scenario, commands, pinned, view } = usePlayground('document');
  const { axis, parameters, guess } = question;
  const presets = parameters.map((parameter) => {
    const value = setting.changes?.[parameter.path] ?? setting.values[parameter.id];
    const option = acceptedOptions(parameter).find((one) => one.value === value);
    return `${parameter.label}: ${option?.label ?? String(value)}`;
  });
  const hasOwnRuns = commands.length > 0 || pinned.some(({ linked }) => !linked);
  const isAsOpened = isAsAsked(question, setting) && !hasChanges(setting) && setting.at === guess.at;
  const link = (!isAsOpened && view.question) || question.id;
  useSlidePart('footer', {
    settings: [`${axis.label}: ${formatTick(axis, setting.at)}`, ...presets],
    fragment: hasOwnRuns ? undefined : withQuestionSeed(link, scenario.seed),
  });
}
