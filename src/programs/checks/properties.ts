/** The properties that Check tests a user's program for, with the sentence that the report shows for each. */
import type { ProtocolGoal } from '../../engine/contract/program.ts';
import { type CheckSettings, ERROR_PROPERTY, type Property } from '../check.ts';

/** Safety properties, then liveness, whose id is the goal's. */
const labelsByGoal: Record<ProtocolGoal, Record<string, string>> = {
  broadcast: {
    validity: 'Only real updates are delivered',
    duplicates: 'No update is delivered twice',
    broadcast: 'Every agent gets every update',
  },
  average: { average: 'Every estimate converges to the mean' },
  election: {
    'election-safety': 'No term has two leaders',
    election: 'A leader is elected',
  },
  consensus: {
    validity: 'Every decision is some agent’s input',
    agreement: 'No two decisions differ',
    consensus: 'Every agent decides',
  },
  replication: {
    validity: 'Only submitted requests are committed',
    agreement: 'Agents commit the same request at each index',
    duplicates: 'No write is committed twice',
    linearizability: 'The clients’ history is linearizable',
    replication: 'Every agent commits every request',
  },
};

export function listProperties(
  goals: readonly ProtocolGoal[],
  settings: CheckSettings,
  reports: readonly string[],
): Property[] {
  const { maxMessages, maxLatency, baseline } = settings;
  const labels: Record<string, string> = Object.assign(
    { [ERROR_PROPERTY]: 'The program runs without errors' },
    ...goals.map((goal) => labelsByGoal[goal]),
  );
  // `reports` names the API calls that the program uses. One that replies without committing keeps no log, so the
  // properties of a log do not apply to it.
  if (reports.includes('reply') && labels.replication) {
    const hasLog = reports.includes('commit');
    labels.replication = hasLog
      ? 'Every request is answered, or committed by every agent'
      : 'Every request is answered';
    if (!hasLog) labels.validity = 'Only submitted requests are answered';
    if (!hasLog && !goals.includes('consensus')) delete labels.agreement;
    if (!hasLog && !goals.includes('broadcast')) delete labels.duplicates;
  }
  if (maxMessages !== undefined) labels.messages = `At most ${maxMessages} messages are sent`;
  if (maxLatency !== undefined) labels.latency = `It finishes within ${maxLatency} s after the faults stop`;
  if (baseline) {
    const name = baseline.metric.slice(baseline.metric.lastIndexOf('.') + 1);
    labels.baseline = `The ${name} is at most ${Math.round(100 * baseline.share)}% of the baseline’s`;
    if (baseline.needsMessages) labels.baseline += ', and lower than without messages';
  }
  return Object.entries(labels).map(([id, label]) => ({ id, label }));
}
