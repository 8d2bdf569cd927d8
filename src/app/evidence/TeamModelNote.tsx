import type { ReactNode } from 'react';
import { Caveat } from './Caveat.tsx';
import './report.css';

/** Reminds the reader, beside a result about LLM teams, that it comes from a fitted model. */
export function TeamModelNote(): ReactNode {
  return (
    <p className="report-note">
      The agents are simulated LLMs. <Caveat />
    </p>
  );
}
