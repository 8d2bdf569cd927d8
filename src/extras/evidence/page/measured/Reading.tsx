/** What the studies of real teams show, and what they do not. The tests hold each claim against the figures. */
import { median } from 'd3';
import type { ReactNode } from 'react';
import { gainOf, selectMeans, typicalCost } from '../../../../content/measuredTeams/studies.ts';
import { ACTION_STUDIES, describeCount, STUDY_COUNT } from './draw/describe.ts';

export function GainsSummary(): ReactNode {
  return (
    <p className="report-answer">
      In these studies, teams usually gained on research and single questions, and lost when facts were kept
      from each member. On coding and actions, authors’ own designs gained, and most others did not.
    </p>
  );
}

const medianOfOthers = (kind: string): string | undefined =>
  median(selectMeans(false, kind), gainOf)?.toFixed(0);

export function GainsCaveats(): ReactNode {
  return (
    <dl className="gains-caveats">
      <div>
        <dt>Teams spent more</dt>
        <dd>
          Where cost was reported, the typical team spent about {Math.round(typicalCost.ratio)} times as much
          as one agent. That is the median of {typicalCost.studies} studies, which count dollars, tokens,
          calls or turns.
        </dd>
      </div>
      <div>
        <dt>Authors’ own designs did better</dt>
        <dd>
          Teams that the authors propose gained in {describeCount(true)} studies, and may be better designs.
          Others gained in {describeCount(false)}, with a median of {medianOfOthers('research')} points on
          research and {medianOfOthers('answer')} on single questions. Some of the {STUDY_COUNT} studies test
          both kinds of team. One that tests several kinds of task counts once here, but in each of its rows
          above.
        </dd>
      </div>
      <div>
        <dt>We cannot predict how much</dt>
        <dd>No rule that we tested predicts the size of the change clearly better than assuming none.</dd>
      </div>
      <div>
        <dt>This is not a systematic review</dt>
        <dd>
          It has the studies whose tables we could open, and the summary was written after seeing the results.
          Actions rest on {ACTION_STUDIES} studies. The kinds of task are model-labelled.
        </dd>
      </div>
      <div>
        <dt>The means are ours</dt>
        <dd>
          A pair is one agent and a team, with the same LLM on the same tasks. Votes count as teams. None of
          it is simulated.
        </dd>
      </div>
    </dl>
  );
}
