/** Connects the output of curl, `systemctl status` and `talosctl service` with its subject. */

import type { LogRecord } from '#analysis/logs/log-record.ts';

const CURL_REQUEST =
  /\bcurl .{0,500}?(?<=[ '"])([\w.:/[\]-]{1,300}\/v[23](?:alpha|beta)?\/[\w/]{0,100})/;
const CURL_PROGRESS = /^% Total |^Dload |--:--:--/;

const UNIT_HEADING = /^(?:[●○×↻*x] )?([\w.@:\\-]{1,255}\.(?:service|socket|mount|scope))(?: - |$)/;
const UNIT_FAILURE =
  /^Active: .{0,40}\(Result: (?:timeout|oom-kill)\)|^Main PID: \d+ \(code=(?!exited, status=0)|^Process: \d+ ExecStart=.{0,2000}code=exited, status=[1-9]/;
const TALOS_HEADING = /^ID {2,}([\w-]{1,60})$/;
const TALOS_LATEST_EVENT = /^EVENTS {2,}\[(\w+)\]: (.*)/;
/** The header of `systemctl status` has at most this many lines. */
const HEADER_LINES = 20;

export class CommandOutput {
  private request: { line: number; readonly url: string } | undefined;
  private unit: { readonly line: number; readonly name: string } | undefined;

  /** Call it for every line of plain text, in order. */
  add(line: number, text: string): void {
    const url = text.includes('curl ') ? CURL_REQUEST.exec(text)?.[1] : undefined;
    if (url !== undefined) this.request = { line, url };
    else if (this.request?.line === line - 1 && CURL_PROGRESS.test(text)) this.request.line = line;
    const name = (UNIT_HEADING.exec(text) ?? TALOS_HEADING.exec(text))?.[1];
    if (name !== undefined) this.unit = { line, name };
  }

  /** Returns the URL as a field if the line is curl's response, and otherwise an empty text. */
  requestFields(line: number): string {
    return this.request?.line === line - 1 ? `"url":"${this.request.url}"` : '';
  }

  /** Returns a line that reports a unit's state with the unit in front, as in the system's log. */
  unitState(line: number, text: string): Pick<LogRecord, 'message' | 'speaker'> | undefined {
    if (this.unit === undefined || line > this.unit.line + HEADER_LINES) return undefined;
    const { name } = this.unit;
    const [, state, event] = TALOS_LATEST_EVENT.exec(text) ?? [];
    if (event !== undefined)
      return { message: `service[${name}](${state}): ${event}`, speaker: 'other' };
    return UNIT_FAILURE.test(text) ? { message: `${name}: ${text}`, speaker: 'system' } : undefined;
  }
}
