import type { Host } from '../../../../contract/host.ts';
import type { Detail } from '../../../../contract/inspection.ts';
import { ACUITY_NAMES, IDLE, secondsWaited, type TriageState } from './state.ts';

export function inspect(state: TriageState, _host: Host, _values: unknown, agent: number): Detail[] {
  const patient =
    state.activity[agent] === IDLE ? undefined : state.patients.get(state.currentPatient[agent]);
  if (!patient) return [];
  return [
    { label: 'Patient', value: patient.id + 1 },
    { label: 'Acuity', value: ACUITY_NAMES[patient.level] },
    { label: 'Waited', value: secondsWaited(patient, patient.seenAt) / 60, unit: 'min' },
    { label: 'Opinions received', value: patient.opinions },
  ];
}
