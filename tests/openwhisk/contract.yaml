---
# The requests and responses of OpenWhisk's REST API under /api/v1, as JSON schemas (draft 7).
#
# Paths and required members are those of the API's Swagger file. Where the file and the server differ, the server wins:
# it sends times as integers, logs as a list and the outcome of an activation as `response`, responds to a PUT with the whole
# action, and offers the kinds of its runtimes manifest.
schemas:
  name: {type: string, minLength: 1, maxLength: 256}
  version: {type: string, pattern: '^[0-9]+\.[0-9]+\.[0-9]+$'}
  time: {type: integer, minimum: 1}
  pair:
    type: object
    required: [key, value]
    properties:
      key: {type: string, minLength: 1}
  pairs: {type: array, items: {$ref: '#/schemas/pair'}}
  requested_limits:
    type: object
    additionalProperties: false
    properties:
      timeout: {type: integer, minimum: 0}
      memory: {type: integer, minimum: 0}
      logs: {type: integer, minimum: 0}
      concurrency: {type: integer, minimum: 1}
  limits:
    allOf: [{$ref: '#/schemas/requested_limits'}]
    required: [timeout, memory, logs, concurrency]
  exec:
    type: object
    required: [kind]
    properties:
      kind: {type: string, minLength: 1}
      code: {type: string}
      image: {type: string}
      init: {type: string}
      main: {type: string, minLength: 1}
      binary: {type: boolean}
  entity:
    type: object
    required: [namespace, name, version, publish]
    properties:
      namespace: {type: string, minLength: 1}
      name: {$ref: '#/schemas/name'}
      version: {$ref: '#/schemas/version'}
      publish: {type: boolean}
  action:
    allOf: [{$ref: '#/schemas/entity'}]
    required: [exec, annotations, parameters, limits, updated]
    properties:
      exec:
        allOf: [{$ref: '#/schemas/exec'}]
        required: [kind, binary]
      annotations: {$ref: '#/schemas/pairs'}
      parameters: {$ref: '#/schemas/pairs'}
      limits: {$ref: '#/schemas/limits'}
      updated: {$ref: '#/schemas/time'}
  action_summary:
    allOf: [{$ref: '#/schemas/entity'}]
    required: [annotations, limits, exec, updated]
    not: {required: [parameters]}
    properties:
      annotations: {$ref: '#/schemas/pairs'}
      limits: {$ref: '#/schemas/limits'}
      updated: {$ref: '#/schemas/time'}
      exec:
        type: object
        required: [binary]
        additionalProperties: false
        properties: {binary: {type: boolean}}
  action_put:
    type: object
    additionalProperties: false
    properties:
      namespace: {type: string}
      name: {type: string}
      version: {$ref: '#/schemas/version'}
      publish: {type: boolean}
      exec: {$ref: '#/schemas/exec'}
      annotations: {$ref: '#/schemas/pairs'}
      parameters: {$ref: '#/schemas/pairs'}
      limits: {$ref: '#/schemas/requested_limits'}
      delAnnotations: {type: array, items: {type: string, minLength: 1}}
  package:
    allOf: [{$ref: '#/schemas/entity'}]
    required: [parameters, annotations]
    properties:
      parameters: {$ref: '#/schemas/pairs'}
      annotations: {$ref: '#/schemas/pairs'}
      binding: {type: object}
      actions: {type: array}
      feeds: {type: array}
  package_put:
    type: object
    additionalProperties: false
    properties:
      namespace: {type: string}
      name: {type: string}
      version: {$ref: '#/schemas/version'}
      publish: {type: boolean}
      annotations: {$ref: '#/schemas/pairs'}
      parameters: {$ref: '#/schemas/pairs'}
      binding: {type: object}
  response:
    type: object
    required: [status, success, result]
    properties:
      status: {enum: [success, application error, action developer error, whisk internal error]}
      success: {type: boolean}
      result: {type: object}
  activation_id: {type: string, pattern: '^[0-9a-f]{32}$'}
  activation_summary:
    allOf: [{$ref: '#/schemas/entity'}]
    required: [activationId, annotations, start, end, duration, statusCode]
    properties:
      activationId: {$ref: '#/schemas/activation_id'}
      annotations: {$ref: '#/schemas/pairs'}
      start: {$ref: '#/schemas/time'}
      end: {$ref: '#/schemas/time'}
      duration: {type: integer, minimum: 0}
      statusCode: {type: integer, minimum: 0, maximum: 3}
  activation:
    allOf: [{$ref: '#/schemas/entity'}]
    required: [subject, activationId, start, end, duration, response, logs, annotations]
    properties:
      subject: {type: string, minLength: 1}
      activationId: {$ref: '#/schemas/activation_id'}
      start: {$ref: '#/schemas/time'}
      end: {$ref: '#/schemas/time'}
      duration: {type: integer, minimum: 0}
      response: {$ref: '#/schemas/response'}
      logs: {type: array, items: {type: string}}
      annotations: {$ref: '#/schemas/pairs'}
  accepted:
    type: object
    required: [activationId]
    additionalProperties: false
    properties: {activationId: {$ref: '#/schemas/activation_id'}}
  error:
    type: object
    required: [error, code]
    additionalProperties: false
    properties:
      error: {type: string, minLength: 1}
      code: {type: string, minLength: 1}
  object: {type: object}
  namespaces: {type: array, items: {type: string, minLength: 1}}
  account_limits:
    type: object
    required: [invocationsPerMinute, concurrentInvocations, firesPerMinute]
    additionalProperties: {type: integer}
  actions:
    oneOf:
      - {type: array, maxItems: 200, items: {$ref: '#/schemas/action_summary'}}
      - {type: object, required: [actions], additionalProperties: false, properties: {actions: {type: integer}}}
  packages:
    oneOf:
      - {type: array, maxItems: 200, items: {$ref: '#/schemas/entity'}}
      - {type: object, required: [packages], additionalProperties: false, properties: {packages: {type: integer}}}
  activations:
    oneOf:
      - {type: array, maxItems: 200, items: {$ref: '#/schemas/activation_summary'}}
      - {type: array, maxItems: 200, items: {$ref: '#/schemas/activation'}}
      - {type: object, required: [activations], additionalProperties: false, properties: {activations: {type: integer}}}
  logs: {type: object, required: [logs], properties: {logs: {type: array, items: {type: string}}}}

# Method and path (NS a namespace, NAME with or without a package), query, schema of the body, schema for each status.
# Every operation may return 401, 403 and 500 with `error`.
operations:
  - {method: GET, path: /namespaces, responses: {200: namespaces}}
  - {method: GET, path: /namespaces/NS/limits, responses: {200: account_limits}}
  - method: GET
    path: /namespaces/NS/actions
    query: [limit, skip, count]
    responses: {200: actions, 400: error}
  - method: GET
    path: /namespaces/NS/actions/NAME
    query: [code]
    responses: {200: action, 400: error, 404: error, 409: error}
  - method: PUT
    path: /namespaces/NS/actions/NAME
    query: [overwrite]
    body: action_put
    responses: {200: action, 400: error, 404: error, 409: error, 413: error}
  - {method: DELETE, path: /namespaces/NS/actions/NAME, responses: {200: action, 404: error, 409: error}}
  - method: POST
    path: /namespaces/NS/actions/NAME
    query: [blocking, result, timeout]
    body: object
    responses: {200: object, 202: accepted, 400: error, 404: error, 413: error, 429: error, 502: object}
  - method: GET
    path: /namespaces/NS/packages
    query: [limit, skip, count]
    responses: {200: packages, 400: error}
  - {method: GET, path: /namespaces/NS/packages/NAME, responses: {200: package, 404: error, 409: error}}
  - method: PUT
    path: /namespaces/NS/packages/NAME
    query: [overwrite]
    body: package_put
    responses: {200: package, 400: error, 409: error, 413: error}
  - method: DELETE
    path: /namespaces/NS/packages/NAME
    query: [force]
    responses: {200: package, 404: error, 409: error}
  - method: GET
    path: /namespaces/NS/activations
    query: [limit, skip, count, docs, name, since, upto]
    responses: {200: activations, 400: error}
  - {method: GET, path: /namespaces/NS/activations/ID, responses: {200: activation, 400: error, 404: error}}
  - {method: GET, path: /namespaces/NS/activations/ID/logs, responses: {200: logs, 400: error, 404: error}}
  - {method: GET, path: /namespaces/NS/activations/ID/result, responses: {200: response, 400: error, 404: error}}
