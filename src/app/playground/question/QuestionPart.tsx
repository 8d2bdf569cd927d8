import { type ReactNode, useMemo } from 'react';
import { usePlayground } from '../context.ts';
import { QuestionMethod, PresetControl } from './QuestionControls.tsx';
import { QuestionScaling, SmallQuestionCurve } from './QuestionScaling.tsx';
import { QuestionHeadline } from './QuestionHeadline.tsx';
import { readQuestion } from './store/experiment.ts';
import './question.css';

export interface ForQuestionProps {
  part: 'method' | 'control' | 'controlName' | 'headline' | 'curve' | 'scaling';
  /** The parameter of a control. */
  path?: string;
  /** What any other document shows in this place. */
  children?: ReactNode;
}

export function QuestionPart({ part, path = '', children }: ForQuestionProps): ReactNode {
  const catalog = usePlayground('catalog');
  const document = usePlayground('document');
  const experiment = useMemo(() => readQuestion(catalog, document), [catalog, document]);
  if (!experiment) return children;
  if (part === 'method') return <QuestionMethod experiment={experiment} />;
  if (part === 'control') return <PresetControl {...{ experiment, path }}>{children}</PresetControl>;
  if (part === 'controlName') {
    const { parameters, axis } = experiment.question;
    return [...parameters, axis].find((one) => one.path === path)?.label ?? children;
  }
  if (part === 'headline') return <QuestionHeadline key={experiment.question.id} experiment={experiment} />;
  if (part === 'curve') return <SmallQuestionCurve experiment={experiment} />;
  // Imported measurements are drawn over the general curves.
  if (document.view.measured) return children;
  return <QuestionScaling key={experiment.question.id} experiment={experiment} />;
}
