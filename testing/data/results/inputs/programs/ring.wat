;; A WASI module for 4 nodes and one item, in which each node passes the item on to the next. It reads whole lines.
(module
  (import "wasi_snapshot_preview1" "fd_read" (func $read (param i32 i32 i32 i32) (result i32)))
  (import "wasi_snapshot_preview1" "fd_write" (func $write (param i32 i32 i32 i32) (result i32)))
  (memory (export "memory") 1)
  ;; The iovec of the input: 1,024 bytes at address 1,024.
  (data (i32.const 0) "\00\04\00\00\00\04\00\00")
  ;; In each line, the digit of the sender is at offset 9, and that of the receiver at offset 21.
  (data (i32.const 100) "{\"src\":\"n0\",\"dest\":\"c0\",\"body\":{\"type\":\"init_ok\"}}\n")
  (data (i32.const 200) "{\"src\":\"n0\",\"dest\":\"c0\",\"body\":{\"type\":\"read_ok\",\"messages\":[ ]}}\n")
  (data (i32.const 300) "{\"src\":\"n0\",\"dest\":\"n0\",\"body\":{\"type\":\"broadcast\",\"message\":0}}\n")

  (func $send (param $line i32) (param $length i32) (param $to i32)
    (i32.store8 offset=9 (local.get $line) (i32.load8_u (i32.const 1045)))
    (i32.store8 offset=21 (local.get $line) (local.get $to))
    (i32.store (i32.const 8) (local.get $line))
    (i32.store (i32.const 12) (local.get $length))
    (drop (call $write (i32.const 1) (i32.const 8) (i32.const 1) (i32.const 16))))

  (func (export "_start") (local $type i32) (local $sender i32)
    (loop $next
      (drop (call $read (i32.const 0) (i32.const 0) (i32.const 1) (i32.const 16)))
      (local.set $sender (i32.load8_u (i32.const 1033)))
      ;; The first letter of the type is at offset 40.
      (local.set $type (i32.load8_u (i32.const 1064)))
      (if (i32.eq (local.get $type) (i32.const 0x69))
        (then (call $send (i32.const 100) (i32.const 51) (local.get $sender))))
      (if (i32.eq (local.get $type) (i32.const 0x72))
        (then (call $send (i32.const 200) (i32.const 66) (local.get $sender))))
      ;; The list in the reply to `read` has a blank until the node has the item.
      (if (i32.and (i32.eq (local.get $type) (i32.const 0x62)) (i32.eq (i32.load8_u (i32.const 261)) (i32.const 0x20)))
        (then
          (i32.store8 (i32.const 261) (i32.const 0x30))
          (call $send (i32.const 300) (i32.const 65)
            (i32.and (i32.add (i32.load8_u (i32.const 1045)) (i32.const 1)) (i32.const 0x33)))))
      (br $next))))
