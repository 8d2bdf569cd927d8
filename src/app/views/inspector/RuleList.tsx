import { type ReactNode, useCallback, useId, useState, useSyncExternalStore } from 'react';
import type { AlgorithmRule } from '../../../engine/contract/explanation.ts';
import type { PlaybackClock } from '../../session/clock.ts';
import type { LiveSession } from '../../session/liveSession.ts';
import { latestRules, runToRule } from '../../session/rules.ts';
import { formatQuantity } from '../../common/format.ts';
import './inspector.css';

interface RuleListProps {
  session: LiveSession;
  clock: PlaybackClock;
  /** The selected agent, or -1. */
  agent: number;
  /** The path of the module whose rules are listed from the start. Others appear once one of theirs fires. */
  subject: string;
  title: string;
  /** Shows only the highlighted rule's action, until the pointer or the focus is on the list. */
  isBrief?: boolean;
  /** Shown after the rules. */
  children?: ReactNode;
}

/** Renders at the rate of the clock's status during playback, and on every change of a paused run. */
function useRuleActivity({ session, clock }: Pick<RuleListProps, 'session' | 'clock'>) {
  const subscribe = useCallback(
    (listener: () => void) => {
      const stopClock = clock.status.subscribe(listener);
      const stopSession = session.subscribe(() => clock.status.getState().playing || listener());
      return () => {
        stopClock();
        stopSession();
      };
    },
    [session, clock],
  );
  return useSyncExternalStore(subscribe, () => session.data.ruleActivity);
}

/** The rule that an agent followed last. It keeps its height, so that the buttons under it stay in place. */
export function LastRule(props: Pick<RuleListProps, 'session' | 'clock' | 'agent'>): ReactNode {
  const activity = useRuleActivity(props);
  const rules = props.session.data.recording.rules?.flatMap((algorithm) => algorithm.rules) ?? [];
  if (!activity || rules.length === 0) return null;
  const last = latestRules(activity, props.agent).at(-1);
  const rule = rules.find(({ index }) => index === last);
  const text = rule ? `${rule.when}. ${rule.action}` : 'None yet.';
  return (
    <p className="inspector-rule" title={text}>
      <b>Last rule:</b> {text}
    </p>
  );
}

/** The running algorithm as plain rules, with the one just followed highlighted. */
export function RuleList(props: RuleListProps): ReactNode {
  const { session, clock, agent, subject } = props;
  const { data } = session;
  const activity = useRuleActivity(props);
  const hintId = useId();
  const [isSearching, setSearching] = useState(false);
  const [outcome, setOutcome] = useState<{ text: string; time: number; found: boolean } | null>(null);
  const groups = (data.recording.rules ?? []).filter(
    ({ path, rules }) => path === subject || rules.some(({ index }) => activity?.latest[index]),
  );
  if (!activity || groups.length === 0) return null;
  const current = latestRules(activity, agent);
  // Without a selected agent, the one that followed the highlighted rule. `latest` is indexed by rule.
  const actor = agent >= 0 ? agent : (activity.latest[current[0]]?.agent ?? -1);

  async function run({ when, index }: AlgorithmRule & { index: number }): Promise<void> {
    if (isSearching) return;
    setSearching(true);
    const found = await runToRule(clock, session, index, agent).finally(() => setSearching(false));
    const who = agent >= 0 ? ` for ${data.agentName(agent)}` : '';
    const text = found
      ? `Paused at ${formatQuantity(clock.time, 's', 4)}: ${when}.`
      : `“${when}” does not happen${who} in the near future of this run.`;
    setOutcome({ text, time: clock.time, found });
  }

  // The result of a search is shown only until the clock moves on.
  const shownOutcome = outcome?.time === clock.time ? outcome : null;
  return (
    <div className="rules" aria-busy={isSearching} data-brief={props.isBrief}>
      <h2>
        <b>{props.title}</b>{' '}
        {actor >= 0 && (
          <span className="muted">
            {agent >= 0 ? 'for' : 'last followed by'} {data.agentName(actor)}
          </span>
        )}
      </h2>
      {groups.map(({ path, label, rules }) => (
        <ol key={path} aria-label={`Rules of ${label}`}>
          {rules.map((rule) => (
            <li key={rule.index}>
              <button
                type="button"
                aria-current={current.includes(rule.index) ? 'step' : undefined}
                aria-describedby={hintId}
                onClick={() => run(rule)}
              >
                <b>{rule.when}</b>
                <span className="rules-action">: {rule.action}</span>
              </button>
            </li>
          ))}
        </ol>
      ))}
      <p id={hintId} className="muted rules-hint" hidden={shownOutcome?.found === false}>
        Click a rule to run until it next fires.
      </p>
      <p role="status" className={shownOutcome?.found === false ? undefined : 'visually-hidden'}>
        {shownOutcome?.text}
      </p>
      {props.children}
    </div>
  );
}
