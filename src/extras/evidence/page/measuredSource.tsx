/** The Measured view: studies of real teams give the answer, and the simulation only illustrates it. */
import { type ReactNode, useMemo } from 'react';
import { say } from '../../../content/examples/finding.ts';
import { kindOf } from '../../../content/measuredTeams/tasks.ts';
import { realTeamOf, teamTaskOf } from '../../../findings/curves/realTeams.ts';
import {
  COST,
  describeOutcome,
  LIMITS,
  listCredits,
  nameKind,
  STUDY_COUNT,
  TITLE,
} from './measured/draw/describe.ts';
import { GainsChart, SourcesLink } from './measured/GainsChart.tsx';
import { usePlayground } from '../../../app/playground/context.ts';
import { Headline } from '../../../app/playground/headline/Headline.tsx';
import { useSlidePart } from '../../../app/playground/slideParts.ts';
import type { AnswerSource, SourceParts } from '../../../app/playground/source.ts';

const teams = [{ text: 'teams', colourIndex: 0 }];
const overview = say`In ${STUDY_COUNT} studies, ${teams} usually gained on research and single questions, and lost when facts were kept from each member.`;

/** The row of the chosen task. Undefined if the user has set up a task of their own. */
function useKind(): string | undefined {
  const task = teamTaskOf(usePlayground('catalog'), usePlayground('document'));
  return task && kindOf(task);
}

function MeasuredHeadline(): ReactNode {
  const kind = useKind();
  const headline = useMemo(() => {
    const wording = kind
      ? say`In ${listCredits(kind).length} studies of ${nameKind(kind).toLowerCase()}, ${teams} ${describeOutcome(kind)}.`
      : overview;
    return { wording, isStale: false };
  }, [kind]);
  return <Headline headline={headline} />;
}

function Chart(): ReactNode {
  const document = usePlayground('document');
  const catalog = usePlayground('catalog');
  const real = useMemo(() => realTeamOf(catalog, document), [catalog, document]);
  const design = real ? ` Diamond: ${real.design} teams.` : '';
  const kind = useKind();
  const credits = kind ? `${nameKind(kind)} [${listCredits(kind).join('; ')}]. ` : '';
  useSlidePart('footer', {
    method: `${credits}${COST} ${LIMITS}${design} Sources are at the link.`,
  });
  return (
    <div className="studies">
      <h2 className="studies-title">
        <b>Measured</b> {TITLE}
      </h2>
      <GainsChart real={real} isBare />
      <p>
        {COST} {LIMITS} <SourcesLink label="Sources" />
      </p>
    </div>
  );
}

function Tag(): ReactNode {
  const task = teamTaskOf(usePlayground('catalog'), usePlayground('document'));
  const title = `Hypothesis${task?.isFitted ? '' : ', not fitted to this task'}`;
  useSlidePart('tag', { title: `${title} (simulated)`, subtitle: task?.hypothesis });
  return (
    <h2 className="studies-title">
      <b>{title}</b> {task?.hypothesis}
    </h2>
  );
}

const parts: Partial<AnswerSource> = {
  Headline: MeasuredHeadline,
  measured: { Chart, Tag },
  hidesCharts: true,
  description: 'Each study gave the same tasks to one LLM agent and to a team.',
};

export const measuredParts: SourceParts = () => parts;
