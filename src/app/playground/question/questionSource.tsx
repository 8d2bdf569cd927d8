import { type ComponentType, type ReactNode, useMemo } from 'react';
import type {
  AnswerSource,
  ControlProps,
  CurvesProps,
  ScalingProps,
  ScorerProps,
  SourceParts,
} from '../source.ts';
import { usePlayground } from '../context.ts';
import { QuestionMethod, PresetControl } from './QuestionControls.tsx';
import { QuestionScaling, QuestionWhy, SmallQuestionCurve } from './QuestionScaling.tsx';
import { QuestionHeadline } from './QuestionHeadline.tsx';
import { QuestionScorer } from './QuestionScorer.ts';
import { type Experiment, findPreset, readQuestion } from './store/experiment.ts';
import './question.css';

/** Gives a part the document's question. Another question starts it afresh. */
function withExperiment<Props extends object>(
  Part: ComponentType<Props & { experiment: Experiment }>,
): ComponentType<Props> {
  return function QuestionPart(props: Props): ReactNode {
    const catalog = usePlayground('catalog');
    const document = usePlayground('document');
    const experiment = useMemo(() => readQuestion(catalog, document), [catalog, document]);
    return experiment && <Part key={experiment.question.id} {...props} experiment={experiment} />;
  };
}

function ControlName({ experiment, path, children }: ControlProps & { experiment: Experiment }): ReactNode {
  const { parameters, axis } = experiment.question;
  return [...parameters, axis].find((one) => one.path === path)?.label ?? children;
}

const runParts: Partial<AnswerSource> = {
  Headline: withExperiment<object>(QuestionHeadline),
  Scorer: withExperiment<ScorerProps>(QuestionScorer),
  Curves: withExperiment<CurvesProps>(SmallQuestionCurve),
  Why: withExperiment<object>(QuestionWhy),
  Control: withExperiment<ControlProps>(PresetControl),
  ControlName: withExperiment<ControlProps>(ControlName),
  Method: withExperiment<object>(QuestionMethod),
  findPreset,
  hasOwnMeasure: true,
  needsHeadline: true,
};

const Scaling = withExperiment<ScalingProps>(QuestionScaling);

/** A question answers for as long as the runs are its designs. */
export const questionParts: SourceParts = (catalog, document) => {
  const experiment = readQuestion(catalog, document);
  if (!experiment) return { needsHeadline: true, findPreset };
  return {
    ...runParts,
    // Imported measurements are drawn over the general curves.
    ...(!document.view.measured && { Scaling }),
    hidesCharts: experiment.isGuessing,
  };
};
