/** Gets the question about a Playground's present settings from the page's store of results. */
import type { Question } from '../../../../content/examples/question.ts';
import { findAction, subjectOfHeadline } from '../../../../document/settle.ts';
import type { RunHeadline } from '../../../../findings/headline.ts';
import { findQuestion } from '../../../../findings/question.ts';
import type { Asked } from '../../../common/capture.ts';
import { canAsk } from '../../store/asking.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import { headlineFeedOf } from './headlineFeed.ts';
import { createRunner } from './pageRunner.ts';

/** Undefined if it has none, or its runs cannot be computed. The answer can be shown all the same. */
export async function computeQuestion(
  controller: PlaygroundController,
  headline: RunHeadline | undefined,
  signal: AbortSignal,
): Promise<Question | undefined> {
  const { catalog, document, appliedCommands } = controller.state;
  if (!headline || !canAsk(catalog, document) || findAction(document)) return undefined;
  const settled = subjectOfHeadline(document, document.commands.at(appliedCommands)?.time);
  const runner = createRunner(controller, settled, { signal });
  return findQuestion(runner, settled, headline).catch(() => undefined);
}

/** Waits for the headline of the present settings, and gives it with its question. */
export async function readQuestion(controller: PlaygroundController): Promise<Asked> {
  const { subscribe, getSnapshot } = headlineFeedOf(controller);
  const { promise, resolve } = Promise.withResolvers<RunHeadline | undefined>();
  function check(): void {
    const { headline, isStale } = getSnapshot();
    if (!isStale) resolve(headline);
  }
  const unsubscribe = subscribe(check);
  check();
  const headline = await promise.finally(unsubscribe);
  const question = await computeQuestion(controller, headline, new AbortController().signal);
  return { question, headline: headline?.text };
}
