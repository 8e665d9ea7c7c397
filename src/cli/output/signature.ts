// Adds a signature to generated files and reads it back, to tell whether a file was written by dedup-planner, which
// report it holds, and whether it has been edited since.
import { statSync } from 'node:fs';
import { readBoundedBytes } from '../../files/bounded-bytes.ts';
import { decodeText } from '../../files/text.ts';
import { version } from '../../version.ts';
import {
  type Contents,
  recognizeContents,
  recognizeMarkdown,
  type Report,
  scriptContents,
  textContents,
} from './contents.ts';

/** Git may convert the line endings. */
const normalize = (text: string): string => text.replaceAll('\r\n', '\n');

// Importing node:crypto would slow down every run that writes no file.
const digest = (text: string): string =>
  process.getBuiltinModule('node:crypto').createHash('sha256').update(normalize(text)).digest('hex').slice(0, 16);

const printSignature = (text: string, { kind, format }: Report): string =>
  `dedup-planner ${version} ${kind} ${format} checksum ${digest(text)}`;

export const signText = (text: string, report: Report): string => `${text}\n${printSignature(text, report)}\n`;

/** For Markdown, HTML and XML, which share their syntax for comments. */
export const signMarkup = (text: string, report: Report): string =>
  `${text}\n<!-- ${printSignature(text, report)} -->\n`;

/**
 * Prepends a checksum line, in the comment syntax of the script's first line. A script of plain prose starts with no
 * comment, and gets a bare line.
 */
export const signScript = (text: string): string =>
  `${/^(?:--|\/\/|#) /.exec(text)?.[0] ?? ''}dedup-planner checksum ${digest(text)}\n${text}`;

/** Ignores white space, because a formatter changes only that in a committed file. */
const digestJson = (text: string): string => digest(text.replaceAll(/("[^"\\]*(?:\\.[^"\\]*)*")|\s+/g, '$1'));

const appendMember = (text: string, member: string): string =>
  `${text.slice(0, text.lastIndexOf('}')).trimEnd()},\n  ${member}\n}\n`;

export const signJson = (text: string): string => appendMember(text, `"checksum": "${digestJson(text)}"`);

/** SARIF allows a tool's own fields only in `properties`. */
export const signSarif = (text: string, { kind }: Report): string =>
  appendMember(text, `"properties": { "report": "${kind}", "checksum": "${digestJson(text)}" }`);

const scriptLine = /^(?:-- |\/\/ |# )?dedup-planner checksum (\w+)\n/m;
const reportLine = /\n(?:<!-- )?dedup-planner \S+ (\w+) (\w+) checksum (\w+)(?: -->)?\n?/;
/** The Markdown of releases 0.5.0 to 0.7.0 does not name its report. */
const unnamedLine = /\n<!-- dedup-planner \S+ checksum (\w+) -->\n?/;
const jsonMember = /,\s*"checksum":\s*"(\w{16})"/;
const sarifMember = /,\s*"properties":\s*\{\s*"report":\s*"(\w+)",\s*"checksum":\s*"(\w{16})"\s*\}/;
/** Markdown of releases up to 0.4.0, and text up to 0.7.0, end with the version alone. */
const versionComment = /\n<!-- dedup-planner \d+\.\d+\.\d+ -->\n?$/;
const versionLine = /(?<=\n)\ndedup-planner \d+\.\d+\.\d+\S*\n?$/;

/** Who wrote a file, what it holds, and whether it was edited. */
export interface Signed {
  /**
   * - `intact`, `edited`: the file has a checksum, which matches or does not.
   * - `unchecked`: generated, but without a checksum that would show an edit.
   * - `foreign`: not written by dedup-planner.
   */
  readonly state: 'intact' | 'edited' | 'unchecked' | 'foreign';
  /** The text without its signature. */
  readonly body: string;
  /** Undefined for a foreign file. */
  readonly contents?: Contents;
}

export function readSignature(content: string): Signed {
  const text = normalize(content);
  const verify = (signature: RegExp, checksum: string, contents: Contents, digestOf = digest): Signed => {
    const body = text.replace(signature, '');
    return { state: checksum === digestOf(body) ? 'intact' : 'edited', body, contents };
  };
  const [, ofScript] = scriptLine.exec(text) ?? [];
  if (ofScript !== undefined) return verify(scriptLine, ofScript, scriptContents);
  const [, kind, format = '', ofReport] = reportLine.exec(text) ?? [];
  if (ofReport !== undefined) return verify(reportLine, ofReport, { kind, formats: [format] });
  const [, ofMarkdown] = unnamedLine.exec(text) ?? [];
  if (ofMarkdown !== undefined) return verify(unnamedLine, ofMarkdown, recognizeMarkdown(text));
  if (versionComment.test(text))
    return { state: 'unchecked', body: text.replace(versionComment, ''), contents: recognizeMarkdown(text) };
  if (versionLine.test(text))
    return { state: 'unchecked', body: text.replace(versionLine, ''), contents: textContents };
  const contents = recognizeContents(text);
  if (contents === undefined) return { state: 'foreign', body: text };
  const [, sarifKind, ofSarif] = sarifMember.exec(text) ?? [];
  if (ofSarif !== undefined) return verify(sarifMember, ofSarif, { ...contents, kind: sarifKind }, digestJson);
  const [, ofJson] = jsonMember.exec(text) ?? [];
  if (ofJson !== undefined) return verify(jsonMember, ofJson, contents, digestJson);
  return { state: 'unchecked', body: text, contents };
}

/** The most that is read of a file. Only JSON and CSV reports can be larger, and they are recognized by their start. */
const mostBytes = 64 * 2 ** 20;

export const readSignedFile = (path: string): Signed => readSignature(decodeText(readBoundedBytes(path, mostBytes)));

/** Whether a file has content that dedup-planner did not write as a report, as a profile has. */
export function holdsForeignText(path: string): boolean {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats?.isFile() === true && stats.size > 0 && readSignedFile(path).state === 'foreign';
}
