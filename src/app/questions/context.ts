import { createContext, useContext } from 'react';
import { useStore } from 'zustand';
import type { PageState, QuestionModel } from './store/model.ts';

export const QuestionContext = createContext<QuestionModel | null>(null);

/** The state of the surrounding question's page, and the model whose methods change it. */
export function useQuestion(): [PageState, QuestionModel] {
  const model = useContext(QuestionContext);
  if (!model) throw new Error('useQuestion must be called inside a QuestionContext provider.');
  return [useStore(model.store), model];
}
