import type { ComponentType, ReactNode } from 'react';
import { splitFragment } from '../../content/documents/fragment.ts';
import { findQuestion } from '../../content/documents/questionLookup.ts';
import { questionEntries } from '../../content/questions/index.ts';
import type { Route } from '../common/store/route.ts';
import { type Capture, useCapture } from '../common/capture.ts';
import { Lazy } from '../common/Lazy.tsx';
import { Gallery } from '../gallery/Gallery.tsx';
import { RoutedIdContext } from './QuestionLinks.tsx';

/** Questions that have their own page, by id. List them in `content/questions/customPages.ts`. */
const customPages: Readonly<Record<string, () => Promise<ComponentType<Route>>>> = {
  architecture: async () => (await import('./architecture/ArchitecturePage.tsx')).ArchitecturePage,
  'my-task': async () => (await import('./advisor/AdvisorPage.tsx')).AdvisorPage,
};

const loadQuestion = async () => (await import('./RoutedQuestion.tsx')).RoutedQuestion;

/** Every question keeps its state in the address bar. */
function capture(): Capture {
  const { name } = splitFragment(location.hash);
  const title = questionEntries.find(({ id }) => id === name)?.title ?? name;
  return { title, stage: { question: location.hash.slice(1) } };
}

/** The Examples section: the list, a question, or a question with its own page. */
export function QuestionsPage(route: Route): ReactNode {
  const { name, query } = splitFragment(route.hash);
  const isList = query?.get('door') === 'questions';
  const isCustom = Object.hasOwn(customPages, name);
  const isQuestion = !isList && (isCustom || Boolean(findQuestion(route.hash, [])));
  useCapture(isQuestion ? capture : null);
  if (!isQuestion) return <Gallery {...route} />;
  return (
    <RoutedIdContext value={name}>
      <Lazy key={name} load={isCustom ? customPages[name] : loadQuestion} props={route} />
    </RoutedIdContext>
  );
}
