import { X } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import type { PlaygroundDocument } from '../../../content/schema/document.ts';
import { type Challenge, type Goal, hasBound, MAX_GOALS } from '../../../teaching/lessons/lesson.ts';
import { applySolution, type Attempt, attemptOf, type ChallengeResult } from '../store/challenge.ts';
import type { Permissions } from '../store/changes.ts';
import { listQuantities } from '../store/newParts.ts';
import { restrictAttempt, runCheck } from '../store/runCheck.ts';
import { scenarioDifferences } from '../../../document/differences.ts';
import type { Catalog } from '../../../document/parameters.ts';
import { computeSeries } from '../../session/client.ts';
import { labelWithUnit } from '../../common/format.ts';
import { Checkbox } from '../../share/Checkbox.tsx';
import { useAsync } from '../../common/useAsync.ts';
import { GoalList } from '../GoalList.tsx';
import { IconButton, LineField, NumberField, SelectField, TextField } from './fields.tsx';

/** The trial waits for a pause in typing. */
const TRIAL_DELAY_MS = 300;

interface ChallengeEditorProps extends Permissions {
  challenge: Challenge;
  document: PlaygroundDocument;
  catalog: Catalog;
  onChange(challenge: Challenge | undefined): void;
}

interface TrialOutcome {
  result?: ChallengeResult;
  /** The result of the recorded solution, as far as students can make it. */
  solutionResult?: ChallengeResult;
  /** The parts of the solution that they cannot make. */
  withheld?: readonly string[];
  error?: string;
}

function describeTrial({ result, solutionResult, withheld = [], error }: TrialOutcome): string {
  if (!result) return error ?? 'Simulating the step…';
  if (result.isSolved) return 'The step already meets every goal. Tighten a bound.';
  if (!solutionResult) return 'The challenge starts unsolved. To record a solution, solve it in the preview.';
  if (!solutionResult.isSolved && withheld.length > 0)
    return `Students cannot reach its solution, because the step does not offer what it needs: ${withheld.join('; ')}.`;
  return `The challenge starts unsolved. Its solution ${solutionResult.isSolved ? 'meets every' : 'misses a'} goal.`;
}

/** Runs the learner's check twice, on the unchanged step and on its recorded solution, and reports both outcomes. */
function Trial({
  challenge: { seconds, goals, solution },
  document,
  controls,
  actions,
  catalog,
}: ChallengeEditorProps): ReactNode {
  const [outcome, setOutcome] = useState<TrialOutcome>({});
  useEffect(() => {
    const request = new AbortController();
    const challenge = { seconds, goals };
    const check = (attempt: Attempt): Promise<ChallengeResult> =>
      runCheck(challenge, attempt, catalog, request.signal);
    async function checkSolution(): Promise<TrialOutcome> {
      if (!solution) return {};
      const whole = attemptOf(document, applySolution(document, solution));
      const { attempt } = await restrictAttempt({ controls, actions }, challenge, document, whole, catalog);
      const withheld = scenarioDifferences(catalog, whole.scenario, attempt.scenario).map(({ text }) => text);
      if (attempt.actions.length < whole.actions.length) withheld.push('actions such as crashes');
      return { solutionResult: await check(attempt), withheld };
    }
    const timer = setTimeout(() => {
      Promise.all([check(attemptOf(document, document)), checkSolution()]).then(
        ([result, ofSolution]) => setOutcome({ result, ...ofSolution }),
        (cause: Error) => request.signal.aborted || setOutcome({ error: cause.message }),
      );
    }, TRIAL_DELAY_MS);
    return () => {
      clearTimeout(timer);
      request.abort();
      setOutcome({});
    };
  }, [seconds, goals, solution, document, controls, actions, catalog]);
  return (
    <div className="share-field share-warning" role="status">
      <p>
        {goals.every(hasBound)
          ? describeTrial(outcome)
          : 'Give each goal a bound: At least, At most or both.'}
      </p>
      <GoalList goals={goals} result={outcome.result} />
    </div>
  );
}

interface GoalEditorProps {
  goal: Goal;
  onChange(goal: Goal): void;
  onRemove(): void;
}

function GoalEditor({ goal, onChange, onRemove }: GoalEditorProps): ReactNode {
  const update = (patch: Partial<Goal>): void => onChange({ ...goal, ...patch });
  return (
    <div className="lesson-editor-goal" role="group" aria-label={goal.label}>
      <LineField label="Label" value={goal.label} onChange={(label) => update({ label })} />
      <NumberField
        label={labelWithUnit('At least', goal.unit)}
        value={goal.atLeast}
        onChange={(atLeast) => update({ atLeast })}
      />
      <NumberField
        label={labelWithUnit('At most', goal.unit)}
        value={goal.atMost}
        onChange={(atMost) => update({ atMost })}
      />
      {goal.kind === 'metric' && (
        <NumberField label="Increase since (s)" value={goal.since} onChange={(since) => update({ since })} />
      )}
      <Checkbox label="Hide bound" checked={goal.secret === true} onChange={(secret) => update({ secret })} />
      <IconButton icon={X} label="Remove goal" onClick={onRemove} />
    </div>
  );
}

interface GoalPickerProps {
  /** The quantities that a goal can bound, under their headings. */
  groups: ReturnType<typeof listQuantities>;
  error?: string;
  onPick(goal: Goal): void;
}

function GoalPicker({ groups, error, onPick }: GoalPickerProps): ReactNode {
  // A quantity is a goal without bounds. An option's value is its index in this list.
  const quantities = groups.flatMap(([, members]) => members);
  return (
    <SelectField label="Add a goal" value="" onChange={(index) => onPick(quantities[Number(index)])}>
      <option value="">{error ?? 'Choose a quantity'}</option>
      {groups.map(([heading, members]) => (
        <optgroup key={heading} label={heading}>
          {members.map((quantity) => (
            <option key={quantity.id} value={quantities.indexOf(quantity)}>
              {quantity.label}
            </option>
          ))}
        </optgroup>
      ))}
    </SelectField>
  );
}

/** Edits a step's challenge: its deadline, goals and texts. A trial run tells the author whether it starts unsolved. */
export function ChallengeEditor(props: ChallengeEditorProps): ReactNode {
  const { challenge, document, controls, catalog, onChange } = props;
  const { goals } = challenge;
  // A run of zero seconds is enough to list the scenario's metrics.
  const { value: series, error } = useAsync('metrics', () => computeSeries(document, 0));
  const groups = series ? listQuantities({ playground: document, controls }, series.metrics, catalog) : [];
  const update = (patch: Partial<Challenge>): void => onChange({ ...challenge, ...patch });
  return (
    <fieldset className="share-form lesson-editor-box">
      <legend>Challenge</legend>
      <NumberField
        label="Checked at (simulated seconds)"
        value={challenge.seconds}
        onChange={(seconds) => update({ seconds })}
      />
      {goals.map((goal, index) => (
        <GoalEditor
          key={index}
          goal={goal}
          onChange={(changed) => update({ goals: goals.with(index, changed) })}
          onRemove={() => update({ goals: goals.toSpliced(index, 1) })}
        />
      ))}
      {goals.length < MAX_GOALS && (
        <GoalPicker groups={groups} error={error} onPick={(goal) => update({ goals: [...goals, goal] })} />
      )}
      {goals.length > 0 && challenge.seconds > 0 && <Trial {...props} />}
      <TextField label="Hint" value={challenge.hint} onChange={(hint) => update({ hint })} />
      <TextField
        label="Explanation once solved"
        value={challenge.explanation}
        onChange={(explanation) => update({ explanation })}
      />
      <div className="share-row">
        <button type="button" className="button" onClick={() => onChange(undefined)}>
          Remove challenge
        </button>
        {challenge.link && (
          <button type="button" className="button" onClick={() => update({ link: undefined })}>
            Remove “{challenge.link.label}”
          </button>
        )}
        {challenge.solution && (
          <button type="button" className="button" onClick={() => update({ solution: undefined })}>
            Remove “Show a solution”
          </button>
        )}
      </div>
    </fieldset>
  );
}
