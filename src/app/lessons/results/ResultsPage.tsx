import { type ReactNode, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { encodeCsv } from '../../../input/csv.ts';
import { downloadFile } from '../../common/download.ts';
import { formatCount } from '../../common/format.ts';
import { HeaderAction } from '../../common/HeaderActions.tsx';
import { showError } from '../../common/store/errors.ts';
import { presentingStore, startPresenting } from '../../common/store/presentation.ts';
import { usePageTitle } from '../../common/usePageTitle.ts';
import { SameQuestion } from '../editor/SameQuestion.tsx';
import { lessonWork, listDrafts, settleQuestion } from '../store/drafts.ts';
import { listDoubtfulKeys } from '../store/handedOut.ts';
import { KeyChoice } from './KeyChoice.tsx';
import { MysteryResults } from './MysteryResults.tsx';
import { StepResults } from './StepResults.tsx';
import {
  addResultFiles,
  cancelVerifying,
  classStore,
  closeResults,
  listUnverified,
  verifyAll,
} from './store/classResults.ts';
import { toGradebook } from './store/grades.ts';
import { StudentTable } from './StudentTable.tsx';
import '../player.css';
import './results.css';

/** The progress of running the students' solutions again, or a button that starts it for those still unverified. */
function Verifying(): ReactNode {
  const state = useStore(classStore);
  const { progress } = state;
  if (progress)
    return (
      <div className="share-row">
        <label>
          Running solutions again <progress value={progress.done} max={progress.total} />
        </label>
        <button type="button" className="button" onClick={cancelVerifying}>
          Cancel
        </button>
      </div>
    );
  const { size } = listUnverified(state, { withExercises: true });
  return (
    size > 0 && (
      <div className="share-row">
        <button
          type="button"
          className="button primary"
          onClick={() => void verifyAll({ withExercises: true })}
        >
          Verify {formatCount(size, 'solution')}
        </button>
        <span className="muted">Students’ code runs in the sandbox.</span>
      </div>
    )
  );
}

/** A solution counts only once it is verified, so whatever is left runs first. */
async function downloadGradebook(): Promise<void> {
  if (!(await verifyAll({ withExercises: true }))) return;
  const { roster, verifications } = classStore.getState();
  if (roster.lesson)
    downloadFile(
      'results.csv',
      'text/csv',
      encodeCsv(toGradebook(roster.lesson, roster.students, verifications)),
    );
}

function Actions({ areMarksKnown }: { areMarksKnown: boolean }): ReactNode {
  const { roster, progress, files, unread } = useStore(classStore);
  const fileInput = useRef<HTMLInputElement>(null);
  return (
    <>
      <button type="button" className="button" onClick={() => fileInput.current?.click()}>
        Add files
      </button>
      <input
        ref={fileInput}
        type="file"
        multiple
        hidden
        onChange={({ target }) => {
          addResultFiles([...(target.files ?? [])]).catch(showError);
          target.value = '';
        }}
      />
      {roster.lesson && (
        <button
          type="button"
          className="button"
          disabled={progress !== null || !areMarksKnown}
          onClick={() => void downloadGradebook()}
        >
          Download CSV
        </button>
      )}
      {files.length + unread.length > 0 && (
        <button type="button" className="button" onClick={closeResults}>
          Close files
        </button>
      )}
    </>
  );
}

/** A class's result files. A presentation shows no names. */
export function ResultsPage(): ReactNode {
  const { files, gradedWith, roster, rivals, decidingKey, unread, verifications } = useStore(classStore);
  const drafts = useStore(lessonWork.store);
  const showsNames = !useStore(presentingStore);
  const { students } = roster;
  const isUndecided = rivals.length > 0 && decidingKey === undefined;
  const lesson = isUndecided ? undefined : roster.lesson;
  const problems = [...unread, ...roster.problems];
  const doubts = listDrafts(drafts)
    .filter(([id]) => id === decidingKey)
    .flatMap(([id, draft]) => listDoubtfulKeys(draft).map((doubt) => ({ id, ...doubt })));
  const isStale = files.length > 0 && gradedWith !== drafts;
  useEffect(() => {
    if (files.length > 0 && gradedWith !== drafts) addResultFiles([]).catch(showError);
  }, [files, gradedWith, drafts]);
  usePageTitle('Results');
  const steps = [...(lesson?.steps.entries() ?? [])];
  const taught = steps.filter(([, { inClass }]) => inClass);
  const showSteps = (shown: typeof steps): ReactNode =>
    shown.map(([index, step]) => (
      <StepResults key={index} {...{ step, index, students, verifications, showsNames }} />
    ));
  return (
    <div className="lesson-page">
      {lesson && <HeaderAction label="Present" onSelect={startPresenting} />}
      <div className="lesson-page-heading">
        <div>
          <h1>{roster.lesson?.title ?? 'Results'}</h1>
          <p className="muted">
            {lesson && `First answers and attempts of ${formatCount(students.length, 'student')}.`}
            {!roster.lesson &&
              'Drop your students’ result files here, or a zip archive of them. Nothing is uploaded or stored.'}
          </p>
        </div>
        {showsNames && <Actions areMarksKnown={!isStale && !isUndecided && doubts.length === 0} />}
      </div>
      {showsNames && problems.length > 0 && (
        <ul className="lesson-error results-problems" aria-label="Files with problems">
          {problems.map(({ fileName, text }, index) => (
            <li key={index}>
              <strong>{fileName}</strong>: {text}
            </li>
          ))}
        </ul>
      )}
      {showsNames && <KeyChoice />}
      {showsNames &&
        doubts.map(({ id, index, ...questions }) => (
          <SameQuestion
            key={`${id} ${index}`}
            {...questions}
            onSettle={(isSame, reworded) => settleQuestion(id, index, isSame, reworded)}
          >
            Your draft has other words and another correct option in step {index + 1}, so the marks depend on
            this.
          </SameQuestion>
        ))}
      {showsNames && <Verifying />}
      <div className="results-steps">
        {showSteps(steps.filter(([, { inClass }]) => !inClass))}
        {lesson && <MysteryResults {...{ lesson, students }} />}
      </div>
      {lesson && showsNames && (
        <>
          <StudentTable {...{ lesson, students, verifications }} />
          <p className="muted">
            “Solved” means that the solution was run again here, with only the settings and actions that the
            step allows. Everything else is as the files state it. Files can be edited or copied, so this is
            not an exam tool. A step marked “Earlier version” is left out of that student’s total.
          </p>
        </>
      )}
      {taught.length > 0 && (
        <>
          <h2>Guesses in class, which earn no marks</h2>
          <div className="results-steps">{showSteps(taught)}</div>
        </>
      )}
    </div>
  );
}
