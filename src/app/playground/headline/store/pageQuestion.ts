/** Gets the question about a Playground's present settings from the page's store of results. */
import type { Question } from '../../../../content/examples/question.ts';
import type { PlaygroundDocument } from '../../../../content/schema/document.ts';
import { canAsk } from '../../../../document/asking.ts';
import { isSameValue } from '../../../../document/parameters.ts';
import { findAction, subjectOfHeadline } from '../../../../document/settle.ts';
import type { RunHeadline } from '../../../../findings/headline.ts';
import { findQuestion } from '../../../../findings/question.ts';
import type { Asked } from '../../../common/capture.ts';
import type { PlaygroundController } from '../../store/controller.ts';
import { headlineFeedOf } from './headlineFeed.ts';
import { computeHeadline, createRunner } from './pageRunner.ts';

/** Like the sliders, the question on screen leaves out the changes that lie ahead of the playhead. */
const settleAtPlayhead = ({
  state: { document, appliedCommands },
}: PlaygroundController): PlaygroundDocument =>
  subjectOfHeadline(document, document.commands.at(appliedCommands)?.time);

/** Undefined if it has none, or its runs cannot be computed. The answer can be shown all the same. */
export async function computeQuestion(
  controller: PlaygroundController,
  headline: RunHeadline | undefined,
  signal: AbortSignal,
  settled = settleAtPlayhead(controller),
): Promise<Question | undefined> {
  const { catalog, document } = controller.state;
  if (!headline || !canAsk(catalog, document) || findAction(document)) return undefined;
  const runner = createRunner(controller, settled, { signal });
  return findQuestion(runner, settled, headline).catch(() => undefined);
}

function waitForHeadline(controller: PlaygroundController): Promise<RunHeadline | undefined> {
  const { subscribe, getSnapshot } = headlineFeedOf(controller);
  let unsubscribe: (() => void) | undefined;
  return new Promise<RunHeadline | undefined>((resolve) => {
    function check(): void {
      const { headline, isStale } = getSnapshot();
      if (!isStale) resolve(headline);
    }
    unsubscribe = subscribe(check);
    check();
  }).finally(() => unsubscribe?.());
}

/** The question and the headline for a lesson's step. That starts with the sliders' final values, wherever the playhead is. */
export async function readQuestion(controller: PlaygroundController): Promise<Asked> {
  const { signal } = new AbortController();
  const settled = subjectOfHeadline(controller.state.document);
  const headline = await (isSameValue(settled, settleAtPlayhead(controller))
    ? waitForHeadline(controller)
    : computeHeadline(controller, settled, { signal }));
  const question = await computeQuestion(controller, headline, signal, settled);
  return { question, headline: headline?.text };
}
