import { describe, expect, it } from 'vitest';
import { findParameter } from '../../../src/document/parameters.ts';
import type { PlaygroundDocument } from '../../../src/content/schema/document.ts';
import { findQuestion } from '../../../src/document/links/questionLookup.ts';
import type { Step } from '../../../src/teaching/lessons/lesson.ts';
import { builtInLessons } from '../../../src/teaching/lessons/library/index.ts';
import { questionControls } from '../../../src/teaching/lessons/questionControls.ts';
import { benchmarks } from '../../../src/content/questions/architecture/paper.ts';
import { describe as describeCatalog } from '../../../src/engine/describe.ts';
import { switchesOf } from '../../../src/document/switches.ts';

const catalog = describeCatalog();

function playgroundLabels(document: PlaygroundDocument, controls: readonly string[]): string[] {
  const params = controls.flatMap((path) => findParameter(catalog, document.scenario, path)?.param ?? []);
  const options = params.flatMap((param) => (param.kind === 'choice' ? param.options : []));
  const runs = document.pinned.length > 0 ? [document, ...document.pinned] : [];
  const switches = switchesOf(document.display).filter(({ path }) => controls.includes(path));
  const rows = (document.display?.rows ?? [])
    .filter(({ id }) => controls.includes(id))
    .flatMap((row) => [row, ...row.options]);
  return [...params, ...options, ...switches, ...rows, ...runs].flatMap(({ label }) => label ?? []);
}

function questionLabels(link: string, controls: readonly string[]): string[] {
  const shown = questionControls(link)?.filter(({ id }) => controls.includes(id));
  const named = shown ? [...shown, ...(findQuestion(link, [])?.designs ?? [])] : benchmarks;
  return named.map(({ label }) => label);
}

/** The step's controls with their options, and its runs, designs or columns. A remark such as "(fitted)" is left out. */
function labelsOnScreen({ playground, question = '', controls = [] }: Step): string[] {
  const labels = playground ? playgroundLabels(playground, controls) : questionLabels(question, controls);
  return labels.map((label) => label.split(' (')[0]);
}

function textOf({ text, prediction, challenge, exercise, action }: Step): string {
  const help = [challenge, exercise].flatMap((task) => [task?.hint, task?.explanation]);
  return [
    text,
    prediction?.prompt,
    prediction?.options,
    prediction?.explanation,
    help,
    action?.label,
    action?.outcome,
  ]
    .flat()
    .join('\n');
}

const quotedNames = (step: Step): string[] =>
  Array.from(textOf(step).matchAll(/“([^“”]+)”/g), ([, name]) => name);

const steps = builtInLessons.flatMap(({ lesson }) => lesson.steps);
const quoting = steps.filter((step) => quotedNames(step).length > 0);

describe('the text of a step', () => {
  it.each(quoting)('quotes only names that are on the screen of "$title"', (step) => {
    expect(labelsOnScreen(step)).toEqual(expect.arrayContaining(quotedNames(step)));
  });

  it('quotes each control that it asks the reader to change', () => {
    expect(quoting.length).toBeGreaterThan(10);
    const unquoted = /\b(?:[Ss]et|[Rr]aise|[Ll]ower|[Ss]witch|[Cc]hange|[Tt]urn o(?:n|ff)) [A-Z]\w*/g;
    expect(steps.flatMap((step) => textOf(step).match(unquoted) ?? [])).toEqual([]);
  });
});
