import type { ReactNode } from 'react';
import { Lazy } from '../../common/Lazy.tsx';
import { usePlayground } from '../context.ts';

export interface ForQuestionProps {
  part: 'method' | 'control' | 'headline' | 'curve' | 'scaling';
  /** The parameter of a control. */
  path?: string;
  /** What any other document shows in this place. */
  children?: ReactNode;
}

const loadPart = async () => (await import('./QuestionPart.tsx')).QuestionPart;

/** A place in the workspace that a document's question fills, for as long as the runs are its designs. */
export function ForQuestion(props: ForQuestionProps): ReactNode {
  const { question } = usePlayground('document').view;
  return question === undefined ? props.children : <Lazy load={loadPart} props={props} />;
}
