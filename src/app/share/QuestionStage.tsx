import { type ReactNode, useLayoutEffect } from 'react';
import { splitFragment } from '../../content/documents/fragment.ts';
import type { Stage } from '../../content/lessons/lesson.ts';
import { isAdvisorLink, questionViews } from '../../content/lessons/questionControls.ts';
import { architectureEntry } from '../../content/questions/customPages.ts';
import { ArchitectureView } from '../questions/architecture/ArchitectureView.tsx';
import { useQuestion } from '../questions/context.ts';
import { QuestionView } from '../questions/QuestionView.tsx';
import { Lazy } from '../common/Lazy.tsx';

const loadAdvisor = async () => (await import('../questions/advisor/Advisor.tsx')).Advisor;

/** A guess made in a rehearsal or on the question's own page does not belong on a slide. */
function ForgetEarlierGuess(): ReactNode {
  const [, model] = useQuestion();
  useLayoutEffect(() => model.update({ guess: null }), [model]);
  return null;
}

/** Any question, inside a lesson or an embed. */
export function QuestionStage({ question: link = '', design, views, controls }: Stage): ReactNode {
  if (splitFragment(link).name === architectureEntry.id) return <ArchitectureView link={link} />;
  if (isAdvisorLink(link)) return <Lazy load={loadAdvisor} props={{ link }} />;
  return (
    <QuestionView
      link={link}
      design={design}
      views={views && questionViews.filter((view) => views.includes(view))}
      controls={controls}
    >
      <ForgetEarlierGuess />
    </QuestionView>
  );
}
