import { Check, X } from 'lucide-react';
import { type ReactNode, useEffect, useRef } from 'react';
import {
  type Case,
  type Cause,
  type Diagnosis,
  isRightDiagnosis,
} from '../../../content/mysteries/mystery.ts';
import { encodeLink } from '../../../document/links/link.ts';
import { takeFocus } from '../../common/hostPage.ts';
import { isEmbedded } from '../../common/store/embed.ts';
import { useOptionalSession } from '../../playground/context.ts';
import { documentForPlayground } from './store/documents.ts';

/** It replaces the button that had the focus. */
function Outcome({ children }: { children: ReactNode }): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (document.activeElement === document.body) takeFocus(box.current);
  }, []);
  return (
    <div ref={box} className="lesson-outcome mystery-outcome" tabIndex={-1} aria-live="polite">
      {children}
    </div>
  );
}

export function WrongRepair({ tried, onLookAgain }: { tried: Cause; onLookAgain: () => void }): ReactNode {
  return (
    <Outcome>
      <p className="lesson-miss">
        <X /> Not the cause: {tried.label}
      </p>
      <p>You tried “{tried.repair.label}”, and the system still does badly.</p>
      <button type="button" className="button primary" onClick={onLookAgain}>
        Undo it and look again
      </button>
    </Outcome>
  );
}

interface RevealProps {
  drawn: Case;
  /** The student's first answer. */
  first: Diagnosis;
  isGraded: boolean;
  isRepaired: boolean;
  onSwitch(isRepaired: boolean): void;
}

function describeAnswers({ drawn, first, isGraded }: RevealProps): string {
  if (isRightDiagnosis(drawn, first)) return 'Right first time.';
  const miss =
    first.cause === drawn.cause.id ? 'You named other agents' : 'Your first answer was another cause';
  return isGraded ? `${miss}, so this case earns no mark.` : `${miss}.`;
}

export function Reveal(props: RevealProps): ReactNode {
  const { drawn, isRepaired, onSwitch } = props;
  const { cause, guilty } = drawn;
  const data = useOptionalSession()?.data;
  const link = `#${encodeLink(documentForPlayground(drawn))}`;
  const names = guilty.map((agent) => data?.agentName(agent)).join(' and ');
  return (
    <Outcome>
      <p className="lesson-success">
        <Check /> {cause.label}
        {names && `: ${names}`}
      </p>
      <p>
        {cause.evidence} <span className="muted">{describeAnswers(props)}</span>
      </p>
      <div className="lesson-action">
        <label>
          <input
            type="checkbox"
            role="switch"
            aria-checked={isRepaired}
            checked={isRepaired}
            onChange={() => onSwitch(!isRepaired)}
          />
          {cause.repair.label}
        </label>
      </div>
      <a
        href={isEmbedded() ? `?${link}` : link}
        target={isEmbedded() ? '_blank' : undefined}
        rel="noreferrer"
      >
        Open in the Playground
      </a>
    </Outcome>
  );
}
