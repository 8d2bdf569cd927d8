import type { ReactNode } from 'react';
import {
  type AdvisorField,
  advisorFields,
  type AdvisorInputs,
} from '../../../content/questions/advisor/inputs.ts';
import { Slider } from '../../common/controls/Slider.tsx';

interface AdvisorFormProps {
  inputs: AdvisorInputs;
  onChange: (inputs: AdvisorInputs) => void;
}

export function AdvisorForm({ inputs, onChange }: AdvisorFormProps): ReactNode {
  const sliders = (...keys: AdvisorField[]): ReactNode =>
    keys.map((key) => (
      <Slider
        key={key}
        {...advisorFields[key]}
        commitOnRelease
        value={inputs[key]}
        onChange={(value) => onChange({ ...inputs, [key]: value })}
      />
    ));
  return (
    <section className="advisor-form" aria-label="Your task">
      <h2>Task</h2>
      {sliders('steps', 'parallel', 'accuracy', 'spread', 'minutes', 'deadline')}
      <label>
        <input
          type="checkbox"
          checked={inputs.tests}
          onChange={(event) => onChange({ ...inputs, tests: event.target.checked })}
        />{' '}
        Automated tests catch most errors
      </label>
      <h2>Tokens</h2>
      {sliders('tokens', 'outputShare', 'cacheHits', 'passes')}
      <h2>Prices ($ per million tokens)</h2>
      {sliders('inputPrice', 'outputPrice', 'cachePrice')}
    </section>
  );
}
