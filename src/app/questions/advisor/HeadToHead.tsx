import type { ReactNode } from 'react';
import { adviseOnPair, describeScores, findPair } from '../../../content/advisor/headToHead.ts';
import { advisorQuestion, TEAM_SIZES } from '../../../content/advisor/question.ts';
import { type Candidate, describeSize, listCandidates } from '../../../content/advisor/recommend.ts';
import { Picker } from '../../common/controls/Picker.tsx';
import { capitalize, formatMoney, formatNumber } from '../../common/format.ts';
import { useMeasurements } from '../../views/sweep/useMeasurements.ts';
import { type AdvisorState, headToHeadStudies, type Selection, USUAL_TEAM } from './store/advisor.ts';

const describeEffort = ({ minutes, dollars }: Candidate): string =>
  `${formatNumber(minutes)} min and ${formatMoney(dollars)}`;

interface HeadToHeadProps {
  state: AdvisorState;
  onSelect: (team: Selection) => void;
}

/** The selected team against the best single agent. */
export function HeadToHead({ state, onSelect }: HeadToHeadProps): ReactNode {
  const { inputs, selected } = state;
  const team = selected.agents > 1 ? selected : USUAL_TEAM;
  const question = advisorQuestion(inputs);
  const { results, progress } = useMeasurements(headToHeadStudies(state, team));
  // The pair is simulated twice: with the losses that were fitted to measured teams, and without them.
  const [fitted, lossless] = results.map(({ samples }) =>
    findPair(listCandidates(question, samples, inputs)),
  );
  const error = results.find((result) => result.error)?.error;
  const noResultText =
    progress < 1 ? 'Simulating…' : 'At least one of them gets no step right within the limits.';
  return (
    <section className="advisor-pair" aria-label="One agent or a team">
      <div className="report-row">
        <h2>One agent or a team?</h2>
        <Picker
          inline
          label="Team"
          value={team.design}
          options={question.designs.map(({ id, label }) => ({ value: id, label }))}
          onChange={(design) => onSelect({ ...team, design })}
        />
        <Picker
          inline
          label="Size"
          value={team.agents}
          options={TEAM_SIZES.map((value) => ({
            value,
            label: capitalize(describeSize(team.design, value)),
          }))}
          onChange={(agents) => onSelect({ ...team, agents })}
        />
      </div>
      <output aria-busy={progress < 1}>
        {progress < 1 || !fitted || !lossless ? (
          (error ?? noResultText)
        ) : (
          <>
            <strong>{adviseOnPair(fitted, lossless)}</strong> {describeScores(fitted, lossless)} A task takes
            the team {describeEffort(fitted.team)}, and one agent {describeEffort(fitted.single)}.
          </>
        )}
      </output>
    </section>
  );
}
