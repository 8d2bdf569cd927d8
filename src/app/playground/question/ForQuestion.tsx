import type { ReactNode } from 'react';
import { Lazy } from '../../common/Lazy.tsx';
import { usePlayground } from '../context.ts';
import type { ForQuestionProps } from './QuestionPart.tsx';

const loadPart = async () => (await import('./QuestionPart.tsx')).QuestionPart;

/** A place in the workspace that a document's question fills, for as long as the runs are its designs. */
export function ForQuestion(props: ForQuestionProps): ReactNode {
  const { question } = usePlayground('document').view;
  return question === undefined ? props.children : <Lazy load={loadPart} props={props} />;
}
