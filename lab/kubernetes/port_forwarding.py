"""The kubelet's side of port forwarding, for one port: a WebSocket with a channel for data and one for errors."""

from __future__ import annotations

import base64
import hashlib
import select
import socket
import ssl
import struct
from collections.abc import Sequence
from contextlib import suppress
from typing import cast

from websocket import ABNF, frame_buffer

_PROTOCOL = "v4.channel.k8s.io"
_ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"  # RFC 6455
_DATA, _ERROR = b"\0", b"\1"


def serve(client: ssl.SSLSocket, key: str, addresses: Sequence[str], port: int) -> None:
    """Accept a WebSocket with this key, and relay it to the first address that listens, until one side closes."""
    accept = base64.b64encode(hashlib.sha1(f"{key}{_ACCEPT_SUFFIX}".encode(), usedforsecurity=False).digest()).decode()
    client.sendall(
        "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
        f"Sec-WebSocket-Accept: {accept}\r\nSec-WebSocket-Protocol: {_PROTOCOL}\r\n\r\n".encode()
    )
    for channel in (_DATA, _ERROR):
        _send(client, channel + struct.pack("<H", port))
    for address in addresses:
        with socket.socket() as pod:
            if pod.connect_ex((address, port)) == 0:
                with suppress(OSError):
                    _relay(client, pod)
                return
    _send(client, _ERROR + f"error forwarding port {port}: connection refused".encode())


def _relay(client: ssl.SSLSocket, pod: socket.socket) -> None:
    def receive(most: int) -> bytes:
        if data := client.recv(most):
            return data
        raise ConnectionResetError

    frames = frame_buffer(receive, skip_utf8_validation=True)
    while True:
        if client.pending() or client in select.select([client, pod], [], [])[0]:
            frame = frames.recv_frame()
            if frame.opcode == ABNF.OPCODE_CLOSE:
                return
            pod.sendall(cast(bytes, frame.data)[1:])
        elif data := pod.recv(2**16):
            _send(client, _DATA + data)
        else:
            return


def _send(client: ssl.SSLSocket, payload: bytes) -> None:
    client.sendall(ABNF(fin=1, opcode=ABNF.OPCODE_BINARY, mask_value=0, data=payload).format())
