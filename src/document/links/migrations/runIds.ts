/**
 * Up to release 0.15, a stored run could lack its id, its colour and the list of its own settings, and a file that is
 * written by hand still may. This is the only place that recognizes a run by its label.
 */
import type { PinnedRun, PlaygroundDocument } from '../../../content/schema/document.ts';
import { catalog } from '../../../engine/catalog.ts';
import { programsOf } from '../../../engine/contract/program.ts';
import { describe, describeProgram } from '../../../engine/describe.ts';
import { findProgramProblem } from '../../../engine/programs.ts';
import { designsOf, detachCurrentRun, isTicked, locateDesigns, runsOf, withRuns } from '../../designs.ts';
import { completeRun } from '../../identity.ts';
import type { Catalog } from '../../parameters.ts';
import { withQuotedSettings } from './quotedSettings.ts';

const isComplete = ({ design, colour, own }: PinnedRun): boolean =>
  design !== undefined && colour !== undefined && own !== undefined;

/** The catalog, with the valid programs of a document's runs. */
function describeModules(document: PlaygroundDocument): Catalog {
  const programs = runsOf(document)
    .flatMap(({ scenario }) => programsOf(scenario))
    .filter(({ family, source }) => findProgramProblem(family, source, family) === null);
  return describe().map((section) => {
    const own = programs.filter(({ family }) => family === section.family);
    return {
      ...section,
      programs: new Map(own.map(({ family, source }) => [source, describeProgram(family, source)])),
    };
  });
}

/** The position of each of the example's designs, or -1. The stored labels may be repeated or missing. */
function recognizeDesigns(document: PlaygroundDocument): number[] {
  const designs = designsOf(document);
  const runs = runsOf(document);
  const hasId = (run: PinnedRun, design: number): boolean =>
    (run.design ?? run.label ?? 'first') === designs[design].design;
  const isExamples = (run: PinnedRun): boolean =>
    (run === document || run.linked === true) &&
    designs.some(({ label }) => run.label === undefined || run.label === label);
  const rulesByPriority: (typeof hasId)[] = [
    (run, design) => hasId(run, design) && run.design !== undefined,
    (run, design) => hasId(run, design) && run === runs[design],
    (run, design) => hasId(run, design) && run.label !== undefined,
    (run) => run.design === undefined && isExamples(run),
  ];
  const positions = designs.map(() => -1);
  for (const matches of rulesByPriority)
    for (const design of designs.keys())
      if (positions[design] < 0)
        positions[design] = runs.findIndex(
          (run, at) => !positions.includes(at) && !isTicked(run) && matches(run, design),
        );
  return positions;
}

function withDesignIds(document: PlaygroundDocument): PlaygroundDocument {
  const designs = designsOf(document);
  const positions = recognizeDesigns(document);
  // A run on which its author has written a note is a design too, and keeps the note's key as its id.
  const isNoted = ({ design, label }: PinnedRun): boolean =>
    design === undefined &&
    label !== undefined &&
    Object.hasOwn(document.display?.runNotes ?? {}, label) &&
    runsOf(document).filter((run) => run.label === label || run.design === label).length === 1;
  const runs = [detachCurrentRun(document), ...document.pinned].map((run, position) => {
    const started = designs.find((_, design) => positions[design] === position);
    if (!started) return isNoted(run) ? { ...run, design: run.label } : run;
    const { design } = started;
    // Up to release 0.14, a typed name replaced the label.
    const isRenamed = !run.own && run.design !== undefined && run.label !== undefined && run.label !== design;
    return { ...run, design, ...(isRenamed && { name: run.label }) };
  });
  return runs.some(({ design }) => design !== undefined) ? withRuns(document, runs) : document;
}

/** A comparison from release 0.14 or earlier stores no `aside`. All of the example's missing designs are aside there. */
function withAside(document: PlaygroundDocument): PlaygroundDocument {
  if (document.aside || !document.comparison) return document;
  const positions = locateDesigns(document);
  return {
    ...document,
    aside: designsOf(document).filter((_, design) => design > 0 && positions[design] < 0),
  };
}

/** Up to release 0.15, a note was stored under the label of its run, or of the run's architecture. */
function withNotesById(document: PlaygroundDocument): PlaygroundDocument {
  const { display, aside = [] } = document;
  if (!display?.runNotes) return document;
  const runs = [...runsOf(document), ...aside, ...designsOf(document)];
  function findId(key: string): string {
    const run = runs.find(({ design }) => design === key) ?? runs.find(({ label }) => label === key);
    if (run?.design !== undefined) return run.design;
    const module = [...catalog.architecture.values()].find(({ label }) => label === key);
    return module ? `architecture.${module.id}` : key;
  }
  const notes = Object.entries(display.runNotes).map(([key, note]) => [findId(key), note]);
  return { ...document, display: { ...display, runNotes: Object.fromEntries(notes) } };
}

export function withRunIds(stored: PlaygroundDocument): PlaygroundDocument {
  let document = withAside(withDesignIds(stored));
  const isCompared = document.pinned.length > 0 || Boolean(document.aside?.length);
  const incomplete = runsOf(document).flatMap((run, position) =>
    isCompared && !isComplete(run) ? position : [],
  );
  const modules = incomplete.length > 0 ? describeModules(document) : [];
  for (const position of incomplete) document = completeRun(modules, document, position);
  return withNotesById(withQuotedSettings(document, () => describeModules(document)));
}
