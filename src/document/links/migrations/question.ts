/**
 * Up to release 0.14, a document that was saved from a question named it in `view.question`, and took its curve and
 * sliders from there. It keeps its runs, and now gets those settings itself.
 */
import type { Question } from '../../../content/questions/question.ts';
import { allDesigns, listControls } from '../../../content/questions/setting.ts';
import { isObject, type JsonObject } from '../../../engine/contract/values.ts';
import { describe } from '../../../engine/describe.ts';
import { splitFragment } from '../fragment.ts';
import { displayOfQuestion, identityOfDesign, scalingOfQuestion } from '../questionDocument.ts';
import { parseQuestionLink } from '../questionLink.ts';
import { findQuestion } from '../questionLookup.ts';

function withIdentity(question: Question, run: JsonObject): JsonObject {
  const design = allDesigns(question).find(({ label, formerLabel = label }) =>
    [label, formerLabel].includes(String(run.label)),
  );
  return { ...run, ...(design && identityOfDesign(design)) };
}

export function withoutFormerQuestion(json: JsonObject): JsonObject {
  if (!isObject(json.view) || typeof json.view.question !== 'string') return json;
  const { question: link, ...view } = json.view;
  const question = findQuestion(link, describe());
  // A document lost its title with one of its modules, and was then like any other.
  if (!question || !isObject(json.scenario) || json.scenario.title !== question.title)
    return { ...json, view };

  const { pinned, display } = json;
  // A lesson's step may have shown only one design, and that may have its own id for the metric.
  const sole = question.designs.filter(({ id }) => id === splitFragment(link).query?.get('only'));
  const shown = sole.length > 0 ? { ...question, designs: sole } : question;
  const linked = parseQuestionLink(link, question);
  const map = linked.view === 'map' && { when: true, mapRows: question.parameters[linked.mapRows].path };
  return {
    ...withIdentity(question, json),
    ...(Array.isArray(pinned) && {
      pinned: pinned.map((run) => (isObject(run) && run.linked ? withIdentity(question, run) : run)),
    }),
    view: {
      ...view,
      ...map,
      controls: listControls(question),
      // Imported measurements and ticked rows were drawn on the general curve, with the settings that the file has.
      ...(!view.measured && !json.comparison && { scaling: scalingOfQuestion(shown) }),
    },
    display: { ...(isObject(display) && display), ...displayOfQuestion(shown) },
  };
}
