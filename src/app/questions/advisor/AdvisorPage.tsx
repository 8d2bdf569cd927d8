import type { ReactNode } from 'react';
import { splitFragment } from '../../../content/documents/fragment.ts';
import type { Route } from '../../common/store/route.ts';
import { Lazy } from '../../common/Lazy.tsx';
import { Advisor } from './Advisor.tsx';

const loadQuestion = async () => (await import('../RoutedQuestion.tsx')).RoutedQuestion;

/** The user's own task, shown in the advisor or as an ordinary question with Run, Curve and Map. */
export function AdvisorPage(route: Route): ReactNode {
  const { query } = splitFragment(route.hash);
  // `formatAdvisorLink` writes both kinds of link. Each selects a team size, and the advisor's adds `door=mine`.
  const isQuestionLink = query?.has('agents') && query.get('door') !== 'mine';
  if (isQuestionLink) return <Lazy load={loadQuestion} props={route} />;
  return <Advisor key={route.visit} link={route.hash} />;
}
