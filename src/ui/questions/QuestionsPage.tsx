import type { ReactNode } from 'react';
import { splitFragment } from '../../documents/fragment.ts';
import { findQuestion } from '../../documents/questionLookup.ts';
import { questionEntries } from '../../questions/index.ts';
import type { Route } from '../../store/shell/route.ts';
import type { Capture } from '../share/capture.ts';
import { PageActions } from '../share/PageActions.tsx';
import { Lazy } from '../shell/Lazy.tsx';
import { customPages } from './customPages.ts';
import { RoutedIdContext } from './QuestionLinks.tsx';
import { QuestionList } from './QuestionList.tsx';

const loadQuestion = async () => (await import('./RoutedQuestion.tsx')).RoutedQuestion;

/** Every question keeps its state in the address bar. */
function capture(): Capture {
  const { name } = splitFragment(location.hash);
  const title = questionEntries.find(({ id }) => id === name)?.title ?? name;
  return { title, stage: { question: location.hash.slice(1) } };
}

/** The Questions section: the list, a question, or a question with its own page. */
export function QuestionsPage(route: Route): ReactNode {
  const { name, query } = splitFragment(route.hash);
  if (name === 'questions' || query?.get('door') === 'questions') return <QuestionList />;
  const isCustom = Object.hasOwn(customPages, name);
  if (!isCustom && !findQuestion(route.hash, [])) return <QuestionList unknownId={name} />;
  return (
    <RoutedIdContext value={name}>
      <Lazy key={name} load={isCustom ? customPages[name] : loadQuestion} props={route} />
      <PageActions capture={capture} />
    </RoutedIdContext>
  );
}
