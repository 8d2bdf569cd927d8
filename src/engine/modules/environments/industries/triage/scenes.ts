import type { Host } from '../../../../contract/host.ts';
import type {
  MatrixCell,
  MatrixScene,
  Queue,
  QueueItem,
  Scene,
  SceneStyle,
} from '../../../../contract/scene.ts';
import { MAX_ROW_ITEMS } from '../shared/scene.ts';
import { isWithinTarget, valueAtLevel } from './care.ts';
import type { Values } from './params.ts';
import { ACUITY_NAMES, CONSULTING, IDLE, type Patient, type TriageState } from './state.ts';

const AXIS_SECONDS = 160 * 60;
const IN_TIME: SceneStyle = { label: 'Patient within target', colour: 'grey' };
const OVERDUE: SceneStyle = { label: 'Patient past target', colour: 'wrong', glyph: '!' };
const TREATING: SceneStyle = { label: 'Treating a patient', colour: 'blue' };
const GIVING_OPINION: SceneStyle = { label: 'Giving a second opinion', colour: 'purple' };
const MAX_CLINICIANS = 32;

const CAPTIONS: Record<Values['order'], string> = {
  acuity: 'the top row is seen first',
  first: 'the longest wait is seen first',
  target: 'the earliest deadline is seen first',
};

function clinicianCell(activity: number): MatrixCell | null {
  if (activity === IDLE) return null;
  return activity === CONSULTING
    ? { style: GIVING_OPINION, text: '?' }
    : { style: TREATING, text: `${activity}` };
}

function cliniciansScene({ activity, servers }: TriageState, { n }: Host): MatrixScene {
  const cells = Array.from(activity.subarray(0, MAX_CLINICIANS), clinicianCell);
  return {
    kind: 'matrix',
    label: 'Clinicians',
    caption: `${servers.busy} of ${n} busy`,
    columns: cells.map(() => ''),
    rows: [{ label: 'Patient’s level', cells }],
  };
}

export function scenes(state: TriageState, host: Host, values: Values): Scene[] {
  const { patients, seen, seenInTarget, activity, usesArchitecture } = state;
  const waiting = [...patients.values()].filter(({ agent }) => agent < 0);
  const toItem = (patient: Patient): QueueItem => ({
    id: patient.id,
    name: `Patient ${patient.id + 1}`,
    at: host.now - patient.arrivedAt,
    style: isWithinTarget(host, values, patient) ? IN_TIME : OVERDUE,
    mark: patient.level < patient.arrivalLevel ? 'Has deteriorated' : undefined,
  });
  const queues = ACUITY_NAMES.map((name, level): Queue => {
    const queued = waiting.filter((patient) => patient.level === level);
    // Overdue patients count too. Otherwise a level that is no longer reached would seem to be on time.
    const overdue = waiting.filter((one) => one.arrivalLevel === level && !isWithinTarget(host, values, one));
    const count = seen[level] + overdue.length;
    return {
      name,
      length: queued.length,
      target: 60 * Math.max(1, valueAtLevel(values.targets, level)),
      items: queued.slice(0, MAX_ROW_ITEMS).map(toItem),
      busy: activity.filter((doing) => doing === 1 + level).length,
      note: count > 0 ? `${Math.round((100 * seenInTarget[level]) / count)}% in time` : 'none yet',
    };
  });
  return [
    {
      kind: 'queues',
      label: 'Waiting room',
      caption: usesArchitecture ? undefined : `${CAPTIONS[values.order]}; shares are since the start`,
      main: !usesArchitecture,
      axis: { label: 'Time waited so far', unit: 's', max: AXIS_SECONDS },
      serverLabel: usesArchitecture ? undefined : 'clinician',
      queues,
    },
    ...(usesArchitecture ? [] : [cliniciansScene(state, host)]),
  ];
}
