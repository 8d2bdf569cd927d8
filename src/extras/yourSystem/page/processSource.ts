import { sweepsOnlyAgents } from '../../../document/scalingChoices.ts';
import type { AnswerSource, SourceParts } from '../../../app/playground/source.ts';
import { ProcessCurve } from './ProcessCurve.tsx';
import { ProcessDock, ProcessEditor, ProcessSheet } from './ProcessEditor.tsx';
import { ProcessHeadline } from './ProcessHeadline.tsx';
import { ProcessCompanion, ProcessScaling } from './ProcessScaling.tsx';
import './process.css';

const runParts: Partial<AnswerSource> = {
  Headline: ProcessHeadline,
  Scorer: undefined,
  Curves: ProcessCurve,
  Why: undefined,
  Companion: ProcessCompanion,
  Editor: ProcessEditor,
  Dock: ProcessDock,
  Sheet: ProcessSheet,
  hasOwnMeasure: true,
  needsCurve: true,
};

/** Your system answers only for the number of agents. Another axis, or a table on its own, gets the general Scaling tab. */
export const processParts: SourceParts = (_, { view }) => {
  const isOwnAxis = sweepsOnlyAgents(view.scaling) && !view.measured?.alone;
  return isOwnAxis ? { ...runParts, Scaling: ProcessScaling } : runParts;
};
