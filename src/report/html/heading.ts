import type { Plan } from '../../model/index.ts';
import { titleOf } from '../../model/inputs.ts';
import { type Html, html } from './markup.ts';

/** The title of the browser tab. */
export const titlePage = ({ profile }: Plan): string =>
  titleOf(profile) === undefined ? 'Deduplication planner' : `${titleOf(profile)} · deduplication plan`;

export const renderHeading = ({ profile }: Plan): Html =>
  html`<h1>${titleOf(profile) ?? 'Deduplication planner'}</h1>
    ${profile.description === undefined ? undefined : html`<p class="description">${profile.description}</p>`}`;
